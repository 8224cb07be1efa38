import { VisitorsError, parseVisitorsArgs } from '../../world/outside/visitors-args.ts';
import { BLOCKS } from './blocks.ts';
import { readCaption } from './caption.ts';
import type { Fence } from './fence.ts';
import { figuresOf } from '../figure/figure.ts';
import { figureKind, readFigure } from '../figure/read-figure.ts';
import { readGate } from './gates.ts';
import { readInvariant } from './invariants.ts';
import { INCIDENT_FENCES } from '../incident/read-incident.ts';
import type { Block, BlockOf } from '../lesson-types.ts';

const sample = ({ step, text }: Fence): void => {
	step.blocks.push({ type: 'output', text });
};

/** Matches a shell-style word, which may contain quoted spaces. */
const WORD = /(?:"[^"]*"|'[^']*'|\S)+/g;

/** Parsers for the fences that map directly to a block type. */
const blocks = Object.entries(BLOCKS).flatMap(([type, { read }]) => {
	if (!read) return [];
	const add = (fence: Fence): void => void fence.step.blocks.push({ type, ...read(fence) } as Block);
	return [[type, add] as const];
});

/** The parser for each kind of code fence, keyed by the name after the backticks. */
export const FENCES: Readonly<Record<string, (fence: Fence) => void>> = {
	console({ step, content, words, line, shell, fail }) {
		const read = shell.console(content, line + 1);
		const commands = read.filter((block) => block.type === 'command');
		/** Returns the commands that a word marks: all of them, or those that it numbers, as in `fails=2,3`. */
		const marked = (mark: string): BlockOf<'command'>[] => {
			if (words.includes(mark)) return commands;
			const numbers = words.flatMap((word) =>
				word.startsWith(`${mark}=`) ? word.slice(mark.length + 1).split(',') : []
			);
			const problem = `\`${mark}\` takes the numbers of this fence's commands, from 1 to ${commands.length}.`;
			return numbers.map((number) => commands[Number(number) - 1] ?? fail(line, problem));
		};
		for (const command of marked('fails')) command.isMeantToFail = true;
		for (const command of marked('optional')) command.isOptional = true;
		step.blocks.push(...read);
	},
	...Object.fromEntries(blocks),
	figure({ lesson, step, text, line, yaml, mistakes }) {
		const type = figureKind(text, line, mistakes);
		if (type === 'figure') step.blocks.push({ type, ...yaml.figure(text, line) });
		else if (type === 'experiment') step.blocks.push({ type, ...yaml.experiment(text, line) });
		else {
			const taken = figuresOf(lesson).map(({ id }) => id);
			step.blocks.push({ type, figure: readFigure(text, line, lesson, mistakes, taken, yaml.definitions) });
		}
	},
	solution({ step, content, words, line, shell, fail }) {
		const attempt = shell.attempt(content, line + 1, step);
		const remarks = words.flatMap((word) => /^remark=(.+)/.exec(word)?.[1] ?? []);
		if (remarks.length > 0) attempt.remarks = remarks;
		if (words[0] === 'alt') {
			step.solutions.push(attempt);
			return;
		}
		if (step.ownSolution) fail(line, 'this step already has a `solution`. Use `solution alt` for an alternative.');
		step.ownSolution = true;
		step.solutions.unshift(attempt);
	},
	wrong({ step, content, line, shell }) {
		const says = content.flatMap((l) => /^# => (.*)$/.exec(l)?.[1] ?? []).join('\n');
		const commands = content.filter((l) => !l.startsWith('# =>'));
		step.wrongs.push({ attempt: shell.attempt(commands, line + 1, step), says });
	},
	expect({ step, text, line, fail }) {
		const commands = step.blocks.filter((b) => b.type === 'command').length;
		if (commands === 0)
			fail(line, 'put `expect` after the command whose output it describes; there is no command before it.');
		step.expects.push({ command: commands - 1, pattern: text.trim(), line: line + 1 });
	},
	visitors({ step, content, line, fail }) {
		for (const [i, text] of content.entries()) {
			const words = [...text.matchAll(WORD)].map(([word]) => word.replace(/"([^"]*)"|'([^']*)'/g, '$1$2'));
			try {
				if (words.length > 0) (step.visitors ??= []).push(parseVisitorsArgs(words));
			} catch (error) {
				if (!(error instanceof VisitorsError)) throw error;
				fail(line + 1 + i, `${error.message}.`);
			}
		}
	},
	after: readGate,
	always: readInvariant,
	caption: readCaption,
	...INCIDENT_FENCES,
	diff: ({ line, fail }) => fail(line, 'say which file this changes: `diff file=compose.yaml`.'),
	text: sample,
	bash: sample,
	yaml: sample,
	json: sample
};
