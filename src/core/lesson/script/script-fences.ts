import { parse as parseShell } from 'unbash';
import { LIMITS } from '../../sim/limits/limits.ts';
import { FAULT_VERBS } from '../../world/fault.ts';
import { isSameLocation, type FileLocation } from '../../world/file-inputs.ts';
import type { Definitions } from '../expressions/definitions.ts';
import type { FileChange } from '../files/change.ts';
import { readDiff } from '../files/file-fences.ts';
import { parseFileReference, shortPath } from '../files/file-names.ts';
import { placeholderProblem } from './placeholders.ts';
import { nearestWord, unknownWord } from '../lesson-error.ts';
import { LESSON_LIMITS, describeLimit } from '../lesson-limits.ts';
import type { Action, Attempt, Block, Step } from '../lesson-types.ts';
import type { Mistakes } from '../parse/mistakes.ts';
import { checkedCondition } from '../expressions/read-expression.ts';
import {
	addTypedLine,
	isIncomplete,
	isTypedLine,
	promptedCommand,
	wholeCommand,
	withPlainSpaces
} from './command-lines.ts';
import { nearMiss } from './near-miss.ts';
import { changeAction, DIRECTIVES, ignoredComment, readScript, rebootActions, type ScriptLine } from './read-script.ts';

interface Options {
	/** The kind of document being parsed, for error messages. */
	owner?: 'lesson' | 'figure';
	/** True if `leader$` is allowed as a prompt. */
	hasLeader?: boolean;
	definitions?: Definitions;
	/** Overrides the validation of `# until` expressions. Returns the expression with its definitions expanded. */
	condition?: (source: string, line: number) => string;
}

const BARE_PROMPT =
	'this line is shown as output, because its prompt names no machine. A command starts like `mgr1$ docker node ls`.';

/** Parses and validates the code fences that contain commands. */
export class ScriptFences {
	constructor(
		/** The valid machine names. Undefined if the lesson's `cluster` is invalid, in which case any name is accepted. */
		private readonly machines: ReadonlySet<string> | undefined,
		private readonly mistakes: Mistakes,
		private readonly options: Options = {}
	) {}

	private fail(line: number, problem: string): never {
		return this.mistakes.fail(line, problem);
	}

	/** Reads commands and the sample output between them. An incomplete command continues on the next line, as in bash. */
	console(written: string[], firstLine: number): Block[] {
		const content = written.map(withPlainSpaces);
		const blocks: Block[] = [];
		let output: string[] = [];
		const flush = (): void => {
			if (output.join('').trim()) blocks.push({ type: 'output', text: output.join('\n').replace(/(?<!\n)\n+$/, '') });
			output = [];
		};
		for (let i = 0; i < content.length; i++) {
			const line = firstLine + i;
			const start = promptedCommand(content[i]!);
			if (start) {
				flush();
				const node = this.machine(start.node, line);
				const { text, last } = wholeCommand(start.text, content, i, (...size) => this.checkSize(...size, line));
				i = last;
				this.mistakes.recover(() => this.checkCommand(text, line));
				blocks.push({ type: 'command', command: { node, text }, line });
			} else if (isTypedLine(content[i]!)) {
				const problem = addTypedLine(content[i]!, blocks.findLast((block) => block.type === 'command')?.command);
				if (problem) this.fail(line, problem);
			} else {
				if (content[i]!.startsWith('$ ')) this.mistakes.warn(line, BARE_PROMPT);
				output.push(content[i]!);
			}
		}
		flush();
		if (!blocks.some((b) => b.type === 'command'))
			this.fail(
				firstLine - 1,
				'this `console` fence has no commands. Commands start with a prompt, such as `mgr1$ docker node ls`.'
			);
		return blocks;
	}

	/**
	 * Parses a `solution` or `wrong` fence.
	 * @param step the step as parsed so far
	 */
	attempt(written: string[], firstLine: number, step: Pick<Step, 'blocks'>): Attempt {
		const before = this.mistakes.count;
		const actions = this.actions(written, (i) => firstLine + i, step.blocks).map(({ action }) => action);
		if (actions.length === 0 && this.mistakes.count === before) this.fail(firstLine - 1, 'this fence has no commands.');
		return { actions, line: firstLine - 1 };
	}

	/** Parses a script that runs automatically, such as a test. Such scripts may use `leader$` as a prompt. */
	automatic(written: string[], firstLine: number, step: Pick<Step, 'blocks'>): Attempt {
		const fences = new ScriptFences(this.machines, this.mistakes, { ...this.options, hasLeader: true });
		return fences.attempt(written, firstLine, step);
	}

	/**
	 * Parses script lines into actions.
	 * @param above the step's earlier blocks. A `# change` without a diff refers to a change shown in them.
	 */
	actions(
		written: string[],
		lineAt: (index: number) => number,
		above: readonly Block[] = []
	): { action: Action; line: number }[] {
		const shown = above.flatMap((block) => (block.type === 'change' ? [block.change] : []));
		return readScript(written, lineAt, (...size) => this.checkSize(...size)).flatMap((one) =>
			this.actionsOf(one, shown).map((action) => ({ action, line: one.line }))
		);
	}

	private actionsOf({ line, source, ...content }: ScriptLine, shown: FileChange[]): Action[] {
		const { mistakes } = this;
		switch (content.type) {
			case 'command':
				this.machine(content.node, line);
				mistakes.recover(() => this.checkCommand(content.text, line));
				return [content];
			case 'fault':
				this.checkFault(content.text, line);
				return [content];
			case 'wait':
				return [content.until === undefined ? content : { ...content, until: this.condition(content.until, line) }];
			case 'reboot': {
				const named = content.machines.map((name) => this.machine(name, line));
				return rebootActions(named.length > 0 ? named : [...(this.machines ?? [])]);
			}
			case 'change': {
				const { file, diff, isNew } = content;
				// Treat prose such as `# create the service` as a comment.
				if (diff.length === 0 && /\s/.test(file) && !shown.some(({ path }) => file.includes(shortPath(path))))
					return [];
				const place = this.place(file, line);
				const change =
					diff.length > 0 ? readDiff(place, diff, line, mistakes.fail) : this.takeShown(place, line, shown);
				return [changeAction(change, isNew, (problem) => this.fail(line, problem))];
			}
			case 'setting':
				if (nearMiss(source))
					mistakes.warn(line, `this line is ignored, because \`# ${content.name}\` only works in script files.`);
				return [];
			case 'near miss': {
				const word = /^# ([a-z]\S*)/.exec(source)?.[1];
				if (word !== undefined && nearestWord(word, DIRECTIVES, 2))
					mistakes.report(line, unknownWord(`a line can't begin with \`# ${word}\``, word, DIRECTIVES));
				else mistakes.warn(line, ignoredComment(content.meant));
				return [];
			}
			case 'warning':
				mistakes.warn(line, content.text);
				return [];
			case 'problem':
				mistakes.report(line, content.text);
				return [];
		}
	}

	private condition(source: string, line: number): string {
		const { condition, definitions } = this.options;
		return condition?.(source, line) ?? checkedCondition(source, (problem) => this.fail(line, problem), definitions);
	}

	place(name: string, line: number): FileLocation {
		const machines = [...(this.machines ?? name.split(':'))];
		return parseFileReference(name, machines, (problem) => this.fail(line, problem), this.options.owner);
	}

	/** Removes and returns the first change in `shown` that applies to the given file. */
	private takeShown(place: FileLocation, line: number, shown: FileChange[]): FileChange {
		const at = shown.findIndex((change) => isSameLocation(change, place));
		if (at < 0)
			this.fail(line, "the step shows no more changes to this file above. Write the change's lines below this one.");
		return shown.splice(at, 1)[0]!;
	}

	private checkSize(text: string, continuations: number, line: number): void {
		if (text.length > LESSON_LIMITS.commandCharacters)
			this.fail(line, `this command is too long. ${describeLimit('commandCharacters', 'characters')}`);
		if (continuations >= LESSON_LIMITS.commandLines)
			this.fail(line, `this command is too long; is a quote missing? ${describeLimit('commandLines', 'lines')}`);
	}

	private machine(name: string, line: number): string {
		const { owner = 'lesson', hasLeader } = this.options;
		const known = [...(this.machines ?? [name]), ...(hasLeader ? ['leader'] : [])];
		if (!known.includes(name))
			this.mistakes.report(
				line,
				`there's no machine \`${name}\` in this ${owner}. Available machines: ${known.join(', ')}.`
			);
		return name;
	}

	private checkCommand(text: string, line: number): void {
		if (isIncomplete(text)) this.fail(line, `this command is incomplete; is a quote or a bracket missing? ${text}`);
		const error = parseShell(text).errors?.[0];
		if (error?.message.includes('nesting depth'))
			this.fail(line, `this command is nested too deeply. Swarmlab's limit is ${LIMITS.nesting} levels.`);
		if (error) this.fail(line, `this command has a syntax error: ${error.message}.`);
		// Reject typographic quotes anywhere, and other wide punctuation outside strings, comments and heredocs.
		const wide = /[“”‘’]/u.exec(text) ?? /[—–：（）；，]/u.exec(text.replace(/"[^"]*"|'[^']*'|\s#.*|<<[^]*/g, ''));
		if (wide)
			this.fail(
				line,
				`this command contains \`${wide[0]}\`, which a shell doesn't understand. Use the plain ASCII character instead.`
			);
		const blank = placeholderProblem(text);
		if (blank) this.fail(line, blank);
	}

	checkFault(text: string, line: number): void {
		const verb = text.split(/\s+/)[0]!;
		if (!FAULT_VERBS.includes(verb))
			this.mistakes.report(line, unknownWord(`unknown fault \`${verb}\``, verb, FAULT_VERBS));
	}
}
