import { notADuration, parseDuration } from '../duration.ts';
import type { FileChange } from '../files/change.ts';
import { isDiffLine } from '../files/file-fences.ts';
import type { Action } from '../lesson-types.ts';
import {
	addTypedLine,
	isTypedLine,
	promptedCommand,
	unindented,
	wholeCommand,
	withPlainBlanks
} from './command-lines.ts';
import { nearMiss } from './near-miss.ts';

/** Directives that do something to the cluster. */
export const DIRECTIVES = ['fault', 'wait', 'until', 'reboot', 'change', 'create'];
/** Directives that only make sense in a script file. cli/script.ts reads their arguments. */
const SETTINGS = ['cluster', 'machines', 'classic', 'tty', 'interrupt', 'keys', 'since'];
/** Script files for Swarmlab 0.4.0 and earlier can have comments that begin with these words. Those must never fail. */
export const WERE_COMMENTS = ['until', 'reboot', 'change', 'create'];

/** How long `# until` waits, unless it says `within`. */
const UNTIL_MS = 180_000;
/** How long `# reboot` leaves the machines off, and waits afterwards. */
const REBOOT_MS = 5000;

/** A line that does something. `reboot` and `change` only become actions once the machines are known. */
export type Statement =
	| Exclude<Action, { type: 'change' }>
	| { type: 'reboot'; machines: string[] }
	| { type: 'change'; file: string; isNew: boolean; diff: string[] };

type Content =
	| Statement
	| { type: 'setting'; name: string; words: string }
	/** A comment that looks like the directive `meant`. */
	| { type: 'near miss'; meant: string }
	| { type: 'warning'; text: string }
	| { type: 'problem'; text: string };

/** `source` is the line as it's written, without its indentation. */
export type ScriptLine = Content & { line: number; source: string };

export const ignoredComment = (meant: string): string =>
	`this line is ignored because it's a comment. Did you mean \`${meant}\`?`;

/**
 * Reads the lines of a script file, a solution or a figure. Comments and empty lines are left out.
 * @param lineAt gives the number in the author's file for an index of `written`
 * @param checkSize can throw to stop reading a command that's too long
 */
export function readScript(
	written: readonly string[],
	lineAt: (index: number) => number,
	checkSize: (text: string, continuations: number, line: number) => void = () => {}
): ScriptLine[] {
	const lines = written.map(withPlainBlanks);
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
			// Editors remove the blank after a prompt that has no command.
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
	const [, space, name = '', words = ''] = /^#( ?)([a-z]+)(?:\s+(.*))?$/.exec(source) ?? [];
	const isDirective = DIRECTIVES.includes(name) || SETTINGS.includes(name);
	const [first = '', second = ''] = words.split(' ');
	if (name === 'wait' && parseDuration(second) !== undefined && parseDuration(first) !== undefined)
		return [
			{ type: 'warning', text: `only \`${first}\` counts. Did you mean \`# wait ${first}${second}\`?` },
			readDirective(name, words)
		];
	if (isDirective && space) return [readDirective(name, words)];
	if (isDirective && !WERE_COMMENTS.includes(name))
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
			// A remark can follow: `# wait 30s for the election`.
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

/** The diff below `# change`. It's empty if no line is added or removed: indented commands look like unchanged lines. */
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

/** What `# reboot` does: the machines lose power at the same time, and are switched on again. */
export function rebootActions(machines: readonly string[]): Action[] {
	return ['off', 'on'].flatMap((power): Action[] => [
		...machines.map((name): Action => ({ type: 'fault', text: `power ${power} ${name}` })),
		{ type: 'wait', ms: REBOOT_MS }
	]);
}

/** What `# change` or `# create` does with the diff below it. */
export function changeAction(change: FileChange, isNew: boolean, fail: (problem: string) => never): Action {
	if (isNew && change.lines.some((text) => !text.startsWith('+'))) fail('each line of a new file must begin with `+`.');
	return { type: 'change', ...change, ...(isNew && { isNew }) };
}
