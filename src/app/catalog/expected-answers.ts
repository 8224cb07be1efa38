import { answerKey } from '../../classroom/progress/progress.ts';
import type { Step } from '../../core/lesson/lesson-types.ts';

/** Returns the `answerKey` of each prediction and quiz, paired with the index of its correct choice. */
export function expectedAnswers(steps: readonly Step[]): (readonly [string, number])[] {
	return steps.flatMap((step) =>
		step.blocks
			.filter((block) => block.type === 'predict' || block.type === 'quiz')
			.map((one) => [answerKey(step, one), one.choices.findIndex(({ right }) => right)] as const)
	);
}
