import type { ExperimentId } from '../experiment/experiment.ts';
import type { Fence } from './fence.ts';
import type { Figure } from '../figure/figure.ts';
import type { FileChange, FileExcerpt } from '../files/change.ts';
import type { Block, Check, Choice, FigureRow, LessonCommand, Pointing } from '../lesson-types.ts';
import { readQuiz, type Quiz } from '../questions/quiz.ts';
import type { ChoiceOrder } from '../questions/shown-order.ts';
import { readTurn } from '../turn/read-turn.ts';
import type { TurnCondition } from '../turn/turn.ts';

/**
 * The fields of each type of block in a step. Every type also needs an entry in `BLOCKS` below, and a renderer in
 * app/course/lesson/blocks.ts.
 */
export interface Blocks {
	html: { html: string };
	command: {
		command: LessonCommand;
		/** Line number in the Markdown file. */
		line: number;
		/** True if the step expects this command to fail, so a failure isn't reported as the learner's mistake. */
		isMeantToFail?: true;
		/** True if no goal and no later step needs this command. */
		isOptional?: true;
	};
	/** Sample output of the previous command. */
	output: { text: string };
	check: { check: Check };
	predict: {
		/** Learners' answers are stored under this name. */
		id: string;
		ask: string;
		choices: Choice[];
		order?: ChoiceOrder;
		/** What the learner points at, if the prediction can be answered in the diagram. It can then mark any number of choices. */
		point?: Pointing;
		/**
		 * When to reveal the answer: the index of a goal that has to pass, or a CEL condition. -1 means after the next
		 * command or the step's experiment.
		 */
		reveal: number | string;
		/** Delay before the answer is revealed, in virtual ms. Needed when the right answer is that nothing happens. */
		afterMs: number;
	};
	fault: { text: string; line: number; isOptional?: true };
	hint: { html: string };
	note: { html: string };
	/** The lesson's summary, shown once the last step is done. */
	remember: { html: string };
	/** A printable checklist. Unless `isPrintOnly` is set, it has a button that downloads the learner's files. */
	checklist: { html: string; isPrintOnly?: true };
	/**
	 * A button that exports the session as a project folder for real servers. The text also goes into the folder's
	 * README.
	 */
	download: { html: string; markdown: string };
	/** A static diagram with rows of boxes, drawn from left to right. A nested list is drawn as a stack of boxes. */
	figure: { caption: string; rows: FigureRow[] };
	/** A plot that fills up as the learner runs simulated swarms. */
	experiment: { measure: ExperimentId; caption: string };
	/** An interactive figure that runs its own simulated cluster. */
	simulation: { figure: Figure };
	quiz: Quiz;
	/**
	 * A "Your turn" prompt, which asks the learner to work out a command. The next `cards` blocks hold the answer, and
	 * stay hidden until the learner reveals them.
	 */
	turn: { html: string; cards: number; done: TurnCondition; line: number };
	/** A link that opens a file at certain lines. */
	file: { file: FileExcerpt; line: number };
	/** A file edit that the learner can apply with a click. */
	change: { change: FileChange; line: number };
}

/** Describes a type of block for the parser and the linter. */
export interface BlockKind<Fields> {
	/** Parses the code fence named after this block type. Undefined if the type has no fence of its own. */
	read: ((fence: Fence) => Fields) | undefined;
	/** Returns the block's fields that must be identical in all translations. */
	untranslated(block: Fields): object;
	/** Estimated time to complete the block, in minutes, excluding reading time. */
	minutes: number;
}

const nothing = (): object => ({});

export const BLOCKS: { readonly [Type in keyof Blocks]: BlockKind<Blocks[Type]> } = {
	html: { read: undefined, untranslated: nothing, minutes: 0 },
	command: { read: undefined, untranslated: ({ command }) => ({ command }), minutes: 0.3 },
	output: { read: undefined, untranslated: nothing, minutes: 0 },
	check: {
		read: (fence) => ({ check: fence.yaml.check(fence) }),
		untranslated: ({ check }) => ({
			keep: check.keep,
			that: check.that,
			while: check.while,
			within: check.withinMs,
			holds: check.holds,
			follows: check.follows,
			test: check.test,
			progress: check.progress,
			else: check.else.map(({ when }) => when)
		}),
		minutes: 0
	},
	predict: {
		read: (fence) => fence.yaml.predict(fence),
		untranslated: ({ id, point, reveal, afterMs, choices }) => ({
			id,
			point,
			reveal,
			after: afterMs,
			choices: choices.map(({ right, that }) => [right, that])
		}),
		minutes: 0.4
	},
	fault: {
		read({ text, words, line, shell }) {
			const fault = text.trim();
			shell.checkFault(fault, line + 1);
			return { text: fault, line: line + 1, ...(words.includes('optional') && { isOptional: true }) };
		},
		untranslated: ({ text }) => ({ text }),
		minutes: 0.3
	},
	hint: { read: ({ text, markdown }) => ({ html: markdown.render(text) }), untranslated: nothing, minutes: 0 },
	note: { read: ({ text, markdown }) => ({ html: markdown.render(text) }), untranslated: nothing, minutes: 0 },
	remember: { read: ({ text, markdown }) => ({ html: markdown.render(text) }), untranslated: nothing, minutes: 0 },
	checklist: {
		read: ({ text, words, markdown }) => ({
			html: markdown.render(text),
			...(words.includes('print') && { isPrintOnly: true })
		}),
		untranslated: nothing,
		minutes: 2
	},
	download: {
		read: ({ text, markdown }) => ({ html: markdown.render(text), markdown: text }),
		untranslated: nothing,
		minutes: 1
	},
	figure: {
		read: undefined,
		untranslated: ({ rows }) => ({
			rows: rows.map(({ flow }) => flow.map((box) => (Array.isArray(box) ? box.length : 0)))
		}),
		minutes: 0
	},
	experiment: {
		read: ({ yaml, text, line }) => yaml.experiment(text, line),
		untranslated: ({ measure }) => ({ measure }),
		minutes: 0
	},
	simulation: {
		read: undefined,
		untranslated: ({ figure: { id, view, seed, scripts, goal, claims } }) => ({
			id,
			view,
			seed,
			goal: goal?.that,
			played: JSON.stringify([scripts, claims], (key, value: unknown) => (key === 'line' ? undefined : value))
		}),
		minutes: 0.4
	},
	file: { read: undefined, untranslated: ({ file }) => ({ file }), minutes: 0.3 },
	change: { read: undefined, untranslated: ({ change }) => ({ change }), minutes: 0.3 },
	turn: { read: readTurn, untranslated: ({ cards, done }) => ({ cards, done }), minutes: 0.3 },
	quiz: {
		read: readQuiz,
		untranslated: ({ id, choices }) => ({ id, choices: choices.map(({ right }) => right) }),
		minutes: 0.4
	}
};

/** Returns a block without its translatable text, for comparing translations. */
export function withoutText(block: Block): object {
	const { untranslated: machine } = BLOCKS[block.type] as BlockKind<Block>;
	return { type: block.type, ...machine(block) };
}
