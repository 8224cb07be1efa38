import { answerKey } from '../../classroom/progress/progress.ts';
import { predictionsOf, type Step } from '../../core/lesson/lesson-types.ts';

/** Returns each prediction's `answerKey`, paired with the index of its correct choice. */
export function expectedAnswers(steps: readonly Step[]): (readonly [string, number])[] {
	return steps.flatMap((step) =>
		predictionsOf(step).map((one) => [answerKey(step, one), one.choices.findIndex(({ right }) => right)] as const)
	);
}
