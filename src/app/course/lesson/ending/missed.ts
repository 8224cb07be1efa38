import { answerKey } from '../../../../classroom/progress/progress.ts';
import { predictionsOf, type Choice, type Prediction, type Step } from '../../../../core/lesson/lesson-types.ts';
import type { PredictionResult } from '../../../../core/lesson/questions/prediction-result.ts';

interface MissedPrediction {
	key: string;
	step: Step;
	ask: string;
	said: Choice;
	outcome: Choice;
}

/**
 * Returns the predictions that the learner got wrong, excluding skipped predictions.
 * @param answers the learner's answers, by `answerKey`
 * @param verdictOf returns the outcome in the learner's session; if undefined, the lesson's expected answer is used
 */
export function missedPredictions(
	steps: readonly Step[],
	answers: Readonly<Record<string, { choice: number }>>,
	verdictOf: (step: Step, prediction: Prediction) => PredictionResult | undefined
): MissedPrediction[] {
	return steps.flatMap((step) =>
		predictionsOf(step).flatMap((prediction) => {
			const { ask, choices } = prediction;
			const key = answerKey(step, prediction);
			const said = choices[answers[key]?.choice ?? -1];
			const verdict = verdictOf(step, prediction);
			const came = choices.filter(({ right }, i) => verdict?.came.includes(i) ?? right);
			const outcome = came.find(({ right }) => right) ?? came[0];
			return said && outcome && !came.includes(said) ? { key, step, ask, said, outcome } : [];
		})
	);
}
