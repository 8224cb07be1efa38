import { IS_FULL, SAMPLES } from '../tiers.ts';

const named = process.env['LESSON']?.split(',');

/** Returns true if a slow test should play the lesson: by default its sample, in a full run all, or those in `LESSON=id,id`. */
export function isChosen(id: string, sample = SAMPLES.lessons): boolean {
	return named?.includes(id) ?? (IS_FULL || sample.includes(id));
}

export function chosen<T extends { id: string }>(lessons: readonly T[], sample = SAMPLES.lessons): T[] {
	return lessons.filter(({ id }) => isChosen(id, sample));
}
