import { holds } from '../expressions/evaluate.ts';
import type { Prediction } from '../lesson-types.ts';
import type { Snapshot } from '../snapshot/snapshot.ts';
import { pointedResult, type Observation, type PointedResult } from './pointed-result.ts';

/** The actual outcome of a prediction question. */
export interface PredictionResult extends Pick<PointedResult, 'reasons'> {
	/** Indexes of the choices that came true. May be empty if the learner did something unexpected. */
	came: number[];
	/** For a prediction by pointing, the virtual time of its result. */
	at?: number;
}

/**
 * Returns true if a prediction's `reveal` condition is met.
 * @param passed for each of the step's goals, whether it's reached
 */
export function isRevealed(
	{ reveal }: Prediction,
	passed: readonly boolean[],
	now: Snapshot,
	before: Snapshot
): boolean {
	return typeof reveal === 'string' ? holds(reveal, now, before) : passed[reveal] === true;
}

/** Determines which of a prediction's choices came true. Returns undefined if what it points at hasn't happened yet. */
export function resolvePrediction({ choices, point }: Prediction, seen: Observation): PredictionResult | undefined {
	const { now, before, view } = seen;
	if (point) {
		const result = pointedResult(point, seen);
		return result && { ...result, at: view.now };
	}
	return { came: choices.flatMap(({ that, right }, i) => ((that ? holds(that, now, before) : right) ? [i] : [])) };
}

/**
 * Returns true if the prediction has a `reveal` condition. Otherwise, its answer is shown after the next command or
 * experiment.
 */
export function hasRevealCondition({ reveal }: Prediction): boolean {
	return reveal !== -1;
}
