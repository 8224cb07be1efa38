import type { GateCondition, Gate } from '../../../core/lesson/parse/gates.ts';
import { checksOf, predictionsOf, type Block, type Prediction, type Step } from '../../../core/lesson/lesson-types.ts';
import { isRepair } from '../../../core/view/text/faults.ts';
import { answerKey } from '../../../classroom/progress/progress.ts';

/** By `answerKey`. */
type Answers = Readonly<Record<string, unknown>>;
type HasHappened = (awaited: GateCondition) => boolean;

/** Whether a block only appears once the goals have been reached. */
export function isAfterGoals({ blocks, gates = [] }: Step, block: Block): boolean {
	return gates.some(({ awaited, from }) => awaited.type === 'goals' && from <= blocks.indexOf(block));
}

/**
 * What holds back the rest of a step: a prediction that has been neither answered nor skipped, or an `after` fence.
 * @param isDone whether all goals are reached: then a prediction has nothing left to give away, unless it's about something
 * that comes after them. A step without goals has no end.
 */
export function holdOf(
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
 * The part of a step that is shown: what comes later could give away a result. Only a repair never has to wait for an answer: if
 * something is broken when the question comes up, the next fault that mends it is shown, too.
 */
export function openBlocks(
	step: Step,
	answers: Answers,
	isDone = false,
	hasHappened: HasHappened = () => false
): readonly Block[] {
	const { blocks } = step;
	const hold = holdOf(step, answers, isDone, hasHappened);
	if (!hold) return blocks;
	if ('awaited' in hold) return blocks.slice(0, hold.from);
	const end = blocks.indexOf(hold) + 1;
	const next = blocks.slice(end).find(({ type }) => type === 'fault');
	return next?.type === 'fault' && isRepair(next.text) ? [...blocks.slice(0, end), next] : blocks.slice(0, end);
}

/**
 * The indexes of the goals that are shown. Below an `after`, those are the ones that it waits for, and the ones up to the
 * first that's open.
 * @param passed which goals have been reached
 */
export function openGoals(step: Step, hold: Prediction | Gate | undefined, passed: readonly boolean[]): number[] {
	const all = checksOf(step).map((_, index) => index);
	if (!hold) return all;
	const end = 'awaited' in hold ? hold.from : step.blocks.indexOf(hold);
	const above = step.blocks.slice(0, end).filter(({ type }) => type === 'check').length;
	const reached = passed.lastIndexOf(true) + 1;
	if (!('awaited' in hold)) return all.slice(0, Math.max(above, reached));
	const { awaited } = hold;
	if (awaited.type === 'goals' || awaited.type === 'branch') return all;
	const firstOpen = all.find((index) => !passed[index]) ?? all.length;
	return all.slice(0, Math.max(above, reached, firstOpen + 1, awaited.type === 'goal' ? awaited.index + 1 : 0));
}
