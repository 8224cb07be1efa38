import { notADuration, parseDuration } from '../parse/duration.ts';
import type { FileChange } from '../files/change.ts';
import { isDiffLine } from '../files/file-fences.ts';
import type { Action } from '../lesson-types.ts';
import {
	addTypedLine,
	isTypedLine,
	promptedCommand,
	unindented,
	wholeCommand,
	withPlainSpaces
} from './command-lines.ts';
import { nearMiss } from './near-miss.ts';

/** Directives that are allowed in all kinds of scripts. */
export const DIRECTIVES = ['fault', 'wait', 'until', 'reboot', 'change', 'create'];
/** Directives that are only allowed in script files. Their arguments are parsed in cli/script.ts. */
const SETTINGS = ['cluster', 'machines', 'classic', 'tty', 'interrupt', 'keys', 'since'];
/** Directives that an ordinary comment can begin with, as in `# create the service`. In script files, their errors are only warnings. */
export const AMBIGUOUS_DIRECTIVES = ['until', 'reboot', 'change', 'create'];

/** Default timeout of `# until`, used when the line has no `within`. */
const UNTIL_MS = 180_000;
/** How long `# reboot` waits after powering off, and again after powering on. */
const REBOOT_MS = 5000;

/** An executable script line. `reboot` and `change` are converted to actions later, once the machines are known. */
export type Statement =
	| Exclude<Action, { type: 'change' }>
	| { type: 'reboot'; machines: string[] }
	| { type: 'change'; file: string; isNew: boolean; diff: string[] };

type Content =
	| Statement
	| { type: 'setting'; name: string; words: string }
	/** A comment that looks like a mistyped directive. `meant` is the suggested correction. */
	| { type: 'near miss'; meant: string }
	| { type: 'warning'; text: string }
	| { type: 'problem'; text: string };

/** A parsed script line, with its line number and unindented source text. */
export type ScriptLine = Content & { line: number; source: string };

export const ignoredComment = (meant: string): string =>
	`this line is ignored because it's a comment. Did you mean \`${meant}\`?`;

/**
 * Parses the lines of a script file, a solution or a figure, skipping comments and blank lines.
 * @param lineAt maps a line's index to its line number in the source file
 * @param checkSize throws if a command is too long
 */
export function readScript(
	written: readonly string[],
	lineAt: (index: number) => number,
	checkSize: (text: string, continuations: number, line: number) => void = () => {}
): ScriptLine[] {
	const lines = written.map(withPlainSpaces);
	const script: ScriptLine[] = [];
	for (let i = 0; i < lines.length; i++) {
		const line = lineAt(i);
		const source = lines[i]!.trimStart();
		const add = (content: Content): void => void script.push({ ...content, line, source });
		if (source.startsWith('#')) {
			for (const content of readComment(source.trimEnd())) {
				if (content.type === 'change') {
					content.diff = diffBelow(lines, i);
					i += content.diff.length;
				}
				add(content);
			}
		} else if (isTypedLine(source)) {
			const last = script.at(-1);
			const problem = addTypedLine(source, last?.type === 'command' ? last : undefined);
			if (problem) add({ type: 'problem', text: problem });
		} else if (source !== '') {
			// Restore the space after an empty prompt, because editors strip trailing whitespace.
			const start = promptedCommand(source.replace(/^[\w-]+\$$/, '$& '));
			if (start) {
				const { text, last } = wholeCommand(start.text, lines, i, (...size) => checkSize(...size, line));
				i = last;
				add({ type: 'command', node: start.node, text });
			} else add({ type: 'problem', text: missingPrompt(source) });
		}
	}
	return script;
}

function missingPrompt(source: string): string {
	const shown = source.length > 60 ? `${source.slice(0, 60)}…` : source;
	return `commands need a prompt such as \`mgr1$ \`, and comments start with #. This line has neither: ${shown}`;
}

function readComment(source: string): Content[] {
	const [, space, name = '', words = ''] = /^#( ?)([a-z]+)(?:\s+(?!\s)(.*))?$/.exec(source) ?? [];
	const isDirective = DIRECTIVES.includes(name) || SETTINGS.includes(name);
	const [first = '', second = ''] = words.split(' ');
	if (name === 'wait' && parseDuration(second) !== undefined && parseDuration(first) !== undefined)
		return [
			{ type: 'warning', text: `only \`${first}\` counts. Did you mean \`# wait ${first}${second}\`?` },
			readDirective(name, words)
		];
	if (isDirective && space) return [readDirective(name, words)];
	if (isDirective && !AMBIGUOUS_DIRECTIVES.includes(name))
		return [
			{ type: 'warning', text: `write a space after the #: \`# ${source.slice(1)}\`` },
			readDirective(name, words)
		];
	const meant = nearMiss(source);
	return meant === undefined ? [] : [{ type: 'near miss', meant }];
}

function readDirective(name: string, words: string): Content {
	switch (name) {
		case 'fault':
			return { type: 'fault', text: words };
		case 'wait': {
			// Ignore any words after the duration, as in `# wait 30s for the election`.
			const duration = words.split(' ')[0]!;
			const ms = parseDuration(duration);
			return ms === undefined ? { type: 'problem', text: notADuration(duration) } : { type: 'wait', ms };
		}
		case 'until': {
			const [, until = words, within] = /^(.*) within ([\w.]+)$/.exec(words) ?? [];
			if (within === undefined) return { type: 'wait', ms: UNTIL_MS, until };
			const ms = parseDuration(within);
			if (ms === undefined) return { type: 'problem', text: notADuration(within) };
			return { type: 'wait', ms, until: until.trim(), mayRunOut: true };
		}
		case 'reboot': {
			const machines = words.split(/\s+/).filter(Boolean);
			if (!machines.includes('leader')) return { type: 'reboot', machines };
			return { type: 'problem', text: "`# reboot` needs a machine's name, because the leader changes." };
		}
		case 'change':
		case 'create':
			return { type: 'change', file: words, isNew: name === 'create', diff: [] };
		default:
			return { type: 'setting', name, words };
	}
}

/**
 * Returns the diff lines that follow a `# change` directive. Returns none unless a line is added or removed, because
 * indented commands look like diff context.
 */
function diffBelow(lines: readonly string[], at: number): string[] {
	const indent = /^\s*/.exec(lines[at]!)![0];
	const diff: string[] = [];
	let changes = false;
	for (let i = at + 1; i < lines.length; i++) {
		const line = unindented(lines[i]!, indent);
		if (!isDiffLine(line) || (!changes && promptedCommand(line.trimStart()))) break;
		changes ||= /^[+-]/.test(line);
		diff.push(line);
	}
	return changes ? diff : [];
}

/** Expands `# reboot` into actions that power all given machines off and then on again. */
export function rebootActions(machines: readonly string[]): Action[] {
	return ['off', 'on'].flatMap((power): Action[] => [
		...machines.map((name): Action => ({ type: 'fault', text: `power ${power} ${name}` })),
		{ type: 'wait', ms: REBOOT_MS }
	]);
}

/** Converts a `# change` or `# create` directive and its diff to an action. */
export function changeAction(change: FileChange, isNew: boolean, fail: (problem: string) => never): Action {
	if (isNew && change.lines.some((text) => !text.startsWith('+'))) fail('each line of a new file must begin with `+`.');
	return { type: 'change', ...change, ...(isNew && { isNew }) };
}
