import { checksOf, type Step } from './lesson-types.ts';
import type { StepState } from './runner.ts';

/** All goals are reached, except for those that have yet to be tested on a copy. */
export const seemsDone = (state: StepState | undefined): boolean =>
	state !== undefined && (state.done || state.testRound !== undefined);

/** The indexes of the goals with `holds` that have stopped being true since the step was done. */
export const lostGoals = (step: Step, { checks }: StepState): number[] =>
	checksOf(step).flatMap(({ holds }, index) => (holds && checks[index]?.lostAt !== undefined ? index : []));
