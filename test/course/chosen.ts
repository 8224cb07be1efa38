import { IS_FULL, SAMPLES } from '../support/tiers.ts';

/** The lessons in `LESSON=id,id`, if that's set. */
export const named = process.env['LESSON']?.split(',');

/** Returns true if slow tests should play this lesson. `LESSON=id,id` overrides the default: `sample`, or all in a full run. */
export function isChosen(id: string, sample = SAMPLES.lessons): boolean {
	return named?.includes(id) ?? (IS_FULL || sample.includes(id));
}

export function chosen<T extends { id: string }>(lessons: readonly T[], sample = SAMPLES.lessons): T[] {
	return lessons.filter(({ id }) => isChosen(id, sample));
}
