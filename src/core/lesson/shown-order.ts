import { createRng } from '../sim/rng.ts';

/** A list has the indexes of the choices from one end of a scale to the other. Without an order, they're shuffled. */
export type ChoiceOrder = 'fixed' | number[];

/**
 * The indexes of a question's choices from top to bottom. A scale runs either way, so that neither end is a good guess.
 * @param key names the question in its lesson, in all languages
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
