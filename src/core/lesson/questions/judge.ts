import type { Choice, Prediction } from '../lesson-types.ts';
import type { PredictionResult } from './prediction-result.ts';

export interface Judgement {
	/** 'other' means that the learner's run wasn't the one that the question asks about, so the answer doesn't count. */
	kind: 'right' | 'missed' | 'other';
	/** The choice to show as the result. If several came true, this is the lesson's expected answer. */
	outcome: Choice | undefined;
}

/**
 * Compares an answer with what happened. `lesson test` makes sure that the step's own commands lead to the expected
 * answer, so a run without that outcome means that the learner did something else.
 * @param choice the index of the learner's answer
 */
export function judge({ choices, point }: Prediction, choice: number, { came }: PredictionResult): Judgement {
	const happened = choices.filter((_, i) => came.includes(i));
	// Pointing is decided by the simulation alone, which may draw lots.
	const expected = point ? choices[came[0] ?? -1] : happened.find(({ right }) => right);
	if (!expected) return { kind: 'other', outcome: happened[0] };
	return { kind: came.includes(choice) ? 'right' : 'missed', outcome: expected };
}

/** Returns the result that the step's own commands lead to. It has no choices if those depend on the seed. */
export const expectedResult = ({ choices }: Prediction): PredictionResult => ({
	came: choices.flatMap(({ right }, index) => (right ? index : []))
});
