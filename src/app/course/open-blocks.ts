import { checksOf, predictionsOf, type Block, type Step } from '../../core/lesson/lesson-types.ts';
import { isRepair } from '../../core/view/explain/fault-words.ts';
import { answerKey } from '../progress/progress.ts';

/**
 * The part of a step that is shown. What comes after a prediction could give it away, so it stays hidden until the
 * learner has answered or skipped it. Only a repair never has to wait: if something is broken when the question comes up,
 * the next fault that mends it is shown, too.
 * @param answers by `answerKey`
 * @param isDone whether all goals are reached: then there's nothing left to give away. A step without goals has no end.
 */
export function openBlocks(step: Step, answers: Readonly<Record<string, unknown>>, isDone = false): readonly Block[] {
	const { blocks } = step;
	if (isDone && checksOf(step).length > 0) return blocks;
	const open = predictionsOf(step).find((prediction) => answers[answerKey(step, prediction)] === undefined);
	if (!open) return blocks;
	const end = blocks.indexOf(open) + 1;
	const next = blocks.slice(end).find(({ type }) => type === 'fault');
	return next?.type === 'fault' && isRepair(next.text) ? [...blocks.slice(0, end), next] : blocks.slice(0, end);
}
