import type { GateCondition, Gate } from '../../core/lesson/parse/gates.ts';
import { checksOf, predictionsOf, type Block, type Prediction, type Step } from '../../core/lesson/lesson-types.ts';
import { isRepair } from '../../core/view/text/faults.ts';
import { answerKey } from '../../classroom/progress/progress.ts';

/** The learner's answers, by `answerKey`. */
type Answers = Readonly<Record<string, unknown>>;
type HasHappened = (awaited: GateCondition) => boolean;

/** Returns true if the block is hidden until the step's goals are reached. */
export function isAfterGoals({ blocks, gates = [] }: Step, block: Block): boolean {
	return gates.some(({ awaited, from }) => awaited.type === 'goals' && from <= blocks.indexOf(block));
}

/**
 * Returns the first unanswered prediction or unmet `after` condition, which hides the rest of the step.
 * @param isDone true if all goals are reached. Predictions then stop blocking, unless they appear after the goals.
 * Ignored for steps without goals.
 */
export function blockerOf(
	step: Step,
	answers: Answers,
	isDone: boolean,
	hasHappened: HasHappened
): Prediction | Gate | undefined {
	const { blocks, gates = [] } = step;
	const isOver = isDone && checksOf(step).length > 0;
	const question = predictionsOf(step).find(
		(one) => answers[answerKey(step, one)] === undefined && (!isOver || isAfterGoals(step, one))
	);
	const gate = gates.find(({ awaited }) => !hasHappened(awaited));
	return question && blocks.indexOf(question) < (gate?.from ?? Infinity) ? question : gate;
}

/**
 * Returns the visible blocks of a step. Blocks after an open prediction or `after` condition are hidden, because they
 * could reveal the result. As an exception, a prediction doesn't hide the next fault button if that button is a repair
 * and doesn't have to wait for a goal.
 */
export function visibleBlocks(
	step: Step,
	answers: Answers,
	isDone = false,
	hasHappened: HasHappened = () => false
): readonly Block[] {
	const { blocks } = step;
	const blocker = blockerOf(step, answers, isDone, hasHappened);
	if (!blocker) return blocks;
	if ('awaited' in blocker) return blocks.slice(0, blocker.from);
	const end = blocks.indexOf(blocker) + 1;
	const later = step.gates?.find(({ from, awaited }) => from >= end && awaited.type === 'goal');
	const next = blocks.slice(end, later?.from).find(({ type }) => type === 'fault');
	return next?.type === 'fault' && isRepair(next.text) ? [...blocks.slice(0, end), next] : blocks.slice(0, end);
}

/**
 * Returns the indexes of the visible goals. While an `after` condition is pending, these include the goals that it
 * waits for and the first unreached goal.
 * @param passed for each goal, true if it has been reached
 */
export function visibleGoals(step: Step, blocker: Prediction | Gate | undefined, passed: readonly boolean[]): number[] {
	const all = checksOf(step).map((_, index) => index);
	if (!blocker) return all;
	const end = 'awaited' in blocker ? blocker.from : step.blocks.indexOf(blocker);
	const above = step.blocks.slice(0, end).filter(({ type }) => type === 'check').length;
	const reached = passed.lastIndexOf(true) + 1;
	if (!('awaited' in blocker)) return all.slice(0, Math.max(above, reached));
	const { awaited } = blocker;
	if (awaited.type === 'goals' || awaited.type === 'branch') return all;
	const firstOpen = all.find((index) => !passed[index]) ?? all.length;
	return all.slice(0, Math.max(above, reached, firstOpen + 1, awaited.type === 'goal' ? awaited.index + 1 : 0));
}
