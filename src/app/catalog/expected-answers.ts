import { answerKey } from '../../classroom/progress/progress.ts';
import type { Step } from '../../core/lesson/lesson-types.ts';

/** Returns the `answerKey` of each prediction and quiz that has one correct choice, paired with that choice's index. */
export function expectedAnswers(steps: readonly Step[]): (readonly [string, number])[] {
	return steps.flatMap((step) =>
		step.blocks
			.filter((block) => block.type === 'predict' || block.type === 'quiz')
			.filter(({ choices }) => choices.filter(({ right }) => right).length === 1)
			.map((one) => [answerKey(step, one), one.choices.findIndex(({ right }) => right)] as const)
	);
}
