import { answerKey } from '../../../classroom/progress/progress.ts';
import { faultOf, predictionsOf, type Action, type Block, type Lesson } from '../../../core/lesson/lesson-types.ts';
import { shownOrder } from '../../../core/lesson/questions/shown-order.ts';
import type { Hold, Point } from '../../cluster/film/film.ts';
import { readingMs } from '../../cluster/film/pace.ts';
import type { Edit } from './edit-list.ts';

/** A prediction, as a film asks it. Its texts are plain, with backticks around code. */
export interface Question {
	/** The place in the trace at which it's asked. */
	at: Point;
	ask: string;
	hold: Hold;
	/** The right choice, and the reason for it. */
	answer: string;
	because: string;
}

/** How long a film waits for an answer, beyond the time to read the question, in real ms. */
const THINKING_MS = 20_000;

/** Returns a step's predictions. Each is asked before the first action whose card follows it. */
export function questionsOf({ step, footage }: Edit, lesson: Lesson): Question[] {
	return predictionsOf(step).map((prediction) => {
		const earlier = step.blocks.slice(0, step.blocks.indexOf(prediction));
		let asked = 0;
		for (const block of earlier) {
			const shown = footage.takes.findIndex(({ action }, index) => index >= asked && shows(block, action));
			if (shown >= 0) asked = shown + 1;
		}
		const ask = codedText(prediction.ask);
		const order = shownOrder(prediction, lesson, answerKey(step, prediction));
		const choices = order.map((index) => codedText(prediction.choices[index]!.html));
		const right = prediction.choices.find((choice) => choice.right)!;
		return {
			at: footage.takes[asked]?.from ?? footage.settled,
			ask,
			hold: { ms: readingMs([ask, ...choices].join(' ')) + THINKING_MS, choices },
			answer: codedText(right.html),
			because: codedText(right.because) || step.title
		};
	});
}

function shows(block: Block, action: Action): boolean {
	if (block.type === 'fault') return block.text === faultOf(action);
	if (block.type === 'change')
		return action.type === 'change' && action.machine === block.change.machine && action.path === block.change.path;
	if (block.type !== 'command' || action.type !== 'command') return false;
	return action.node === block.command.node && action.text === block.command.text;
}

const ENTITIES: Record<string, string> = { quot: '"', lt: '<', gt: '>', amp: '&' };

/** Turns our Markdown renderer's HTML into plain text, with backticks around code. */
const codedText = (html: string): string =>
	html
		.replace(/<\/?code\b[^<>]*>/g, '`')
		.replace(/<[^<>]*>/g, '')
		.replace(/&(quot|lt|gt|amp);/g, (_, name: string) => ENTITIES[name]!)
		.trim();
