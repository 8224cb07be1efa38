import type { Block } from '../lesson-types.ts';
import type { StepState } from '../run/runner.ts';

/** Conditions that complete a "Your turn" prompt. Either condition is enough. */
export interface TurnCondition {
	/** A CEL expression that must be true at some point in the step. */
	that?: string;
	/** The index of a goal that must be reached. */
	goal?: number;
}

/** Returns true if the learner has completed the "Your turn" prompt that hides this block. */
export const isTurnTaken = ({ turn }: Block, state: StepState | undefined): boolean =>
	Boolean(state?.checks[turn?.goal ?? -1]?.passed || state?.results?.includes(turn?.that ?? ''));
