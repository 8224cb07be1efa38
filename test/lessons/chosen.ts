import { IS_FULL, SAMPLES } from '../tiers.ts';

const named = process.env['LESSON']?.split(',');

/** Whether a slow test plays a lesson. It plays its sample, all in a full run, or those that LESSON=id,id names. */
export function isChosen(id: string, sample = SAMPLES.lessons): boolean {
	return named?.includes(id) ?? (IS_FULL || sample.includes(id));
}

export function chosen<T extends { id: string }>(lessons: readonly T[], sample = SAMPLES.lessons): T[] {
	return lessons.filter(({ id }) => isChosen(id, sample));
}
