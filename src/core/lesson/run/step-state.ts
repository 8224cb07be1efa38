import { checksOf, mainSteps, type Lesson, type Step } from '../lesson-types.ts';
import type { CheckState, LessonState, StepState } from './runner.ts';

/** Returns true if the step is done or is only waiting for its tests. */
export const seemsDone = (state: StepState | undefined): boolean =>
	state !== undefined && (state.done || state.testRound !== undefined);

/** Returns true if the learner has opened a later step. That needn't be the next one, which may be a side trip. */
export const hasMovedOn = ({ steps }: Pick<LessonState, 'steps'>, index: number): boolean =>
	steps.some(({ visited }, later) => visited && later > index);

/**
 * Returns true if a step is done, and so is the lesson's last step. Nothing that the learner tries afterwards reopens it.
 * A side trip after the last step is the exception, as long as another one may need its result.
 */
export function isFinished(lesson: Lesson, index: number, state: Pick<LessonState, 'steps'> | undefined): boolean {
	const last = lesson.steps.indexOf(mainSteps(lesson.steps).at(-1)!);
	if (!state?.steps[index]?.done) return false;
	return index <= last ? state.steps[last]!.done : index === lesson.steps.length - 1;
}

/** Returns true if one of the step's invariants is false, even if only for a short gap so far. */
export const isDown = ({ always = [] }: StepState): boolean => always.some(({ downAt }) => downAt !== undefined);

/** Returns the index of the step's first broken invariant, or -1. */
export const brokenInvariant = (state: StepState | undefined): number =>
	state?.always?.findIndex(({ isBroken }) => isBroken) ?? -1;

/** Returns true if the step is done or only waiting for its tests, and nothing that it needs has been lost since. */
export const isReady = (step: Step, state: StepState): boolean =>
	seemsDone(state) && lostGoals(step, state).length === 0 && brokenInvariant(state) < 0;

/** Returns the indexes of the `holds` goals that became false after the step was done. */
export const lostGoals = (step: Step, { checks }: StepState): number[] =>
	checksOf(step).flatMap(({ holds }, index) => (holds && checks[index]?.lostAt !== undefined ? index : []));

/** Returns the index of the first goal without a test that isn't true, including a goal that was lost. */
export function firstOpenGoal(step: Step, { checks }: StepState): number | undefined {
	const open = checksOf(step).findIndex(
		({ test }, i) => !test && (!checks[i]!.passed || checks[i]!.lostAt !== undefined)
	);
	return open < 0 ? undefined : open;
}

/** Identifies what a goal's message says, whoever wrote it. Returns '' if there is no message. */
export const noteKey = (check: CheckState | undefined): string =>
	check?.found ? JSON.stringify([check.found, check.keepsNote && check.say]) : (check?.say ?? '');
