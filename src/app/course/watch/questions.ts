import { answerKey } from '../../../classroom/progress/progress.ts';
import type { StepFootage } from '../../../core/lesson/film/footage.ts';
import {
	faultOf,
	predictionsOf,
	type Action,
	type Block,
	type Lesson,
	type Step
} from '../../../core/lesson/lesson-types.ts';
import { expectedResult } from '../../../core/lesson/questions/judge.ts';
import { shownOrder } from '../../../core/lesson/questions/shown-order.ts';
import type { Hold, Point } from '../../cluster/film/film.ts';
import { readingMs } from '../../cluster/film/pace.ts';

/** A prediction, as a film asks it. Its texts are plain, with backticks around code. */
interface Question {
	/** The place in the trace at which it's asked. */
	at: Point;
	ask: string;
	hold: Hold;
	/** The right choice, followed by those that were tied with it, and the reason, which may be empty. */
	answers: string[];
	because: string;
}

/** How long a film waits for an answer, beyond the time to read the question, in real ms. */
const THINKING_MS = 20_000;

/** A longer explanation is cut after the sentence that reaches this reading time, in real ms. */
const BECAUSE_MS = 5000;

interface FilmedStep {
	step: Step;
	footage: StepFootage;
}

/** Returns the first take that follows a block in its step's text. */
export function takeAfter(block: Block, { step, footage }: FilmedStep): StepFootage['takes'][number] | undefined {
	let next = 0;
	for (const earlier of step.blocks.slice(0, step.blocks.indexOf(block))) {
		const shown = footage.takes.findIndex(({ action }, index) => index >= next && isCardOf(earlier, action));
		if (shown >= 0) next = shown + 1;
	}
	return footage.takes[next];
}

/** Returns a step's predictions. Each is asked before the action that follows it. */
export function questionsOf({ step, footage }: FilmedStep, lesson: Lesson): Question[] {
	return predictionsOf(step).map((prediction, i) => {
		const ask = codedText(prediction.ask);
		const order = shownOrder(prediction, lesson, answerKey(step, prediction));
		const choices = order.map((index) => codedText(prediction.choices[index]!.html));
		const came = prediction.point ? footage.came[i]! : expectedResult(prediction).came;
		const right = came.map((index) => prediction.choices[index]!);
		return {
			at: takeAfter(prediction, { step, footage })?.from ?? footage.settled,
			ask,
			hold: { ms: readingMs([ask, ...choices].join(' ')) + THINKING_MS, choices },
			answers: right.map(({ html }) => codedText(html)),
			because: beginningOf(codedText(right[0]?.because ?? ''))
		};
	});
}

function beginningOf(text: string): string {
	const ends = [...text.matchAll(/[.!?](?= )|[。！？]/g)].map(({ index }) => text.slice(0, index + 1));
	return ends.find((beginning) => readingMs(beginning) >= BECAUSE_MS) ?? text;
}

/** Returns true if a block is the card that shows an action. */
export function isCardOf(block: Block, action: Action): boolean {
	if (block.type === 'fault') return block.text === faultOf(action);
	if (block.type === 'change')
		return action.type === 'change' && action.machine === block.change.machine && action.path === block.change.path;
	if (block.type !== 'command' || action.type !== 'command') return false;
	return action.node === block.command.node && action.text === block.command.text;
}

const ENTITIES: Record<string, string> = { quot: '"', lt: '<', gt: '>', amp: '&' };

/** Turns our Markdown renderer's HTML into plain text, with backticks around code. */
export const codedText = (html: string): string =>
	html
		.replace(/<\/?code\b[^<>]*>/g, '`')
		.replace(/<[^<>]*>/g, '')
		.replace(/&(quot|lt|gt|amp);/g, (_, name: string) => ENTITIES[name]!)
		.trim();
