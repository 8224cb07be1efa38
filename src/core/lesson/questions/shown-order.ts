import { createRng } from '../../sim/rng.ts';

/**
 * How a question's choices are ordered: as written, or by a list of indexes that form a scale. By default, choices are
 * shuffled.
 */
export type ChoiceOrder = 'fixed' | number[];

/**
 * Returns the indexes of a question's choices in display order. Scales are randomly reversed, so that position doesn't
 * hint at the answer.
 * @param key identifies the question within its lesson, independently of the language
 */
export function shownOrder(
	{ choices, order }: { choices: readonly unknown[]; order?: ChoiceOrder | undefined },
	lesson: { id: string; seed: number } | undefined,
	key: string
): number[] {
	if (order === 'fixed') return [...choices.keys()];
	const rng = createRng(`${lesson?.seed} ${lesson?.id} ${key}`);
	if (!order) return rng.shuffle([...choices.keys()]);
	return rng.int(2) === 0 ? order : [...order].reverse();
}
