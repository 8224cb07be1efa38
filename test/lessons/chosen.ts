import { IS_FIXED_SET, SAMPLES } from '../fixed-set.ts';

const named = process.env['LESSON']?.split(',');

/** Whether a slow test plays a lesson. It plays all, except in the fixed set or if LESSON=id,id names some. */
export function isChosen(id: string, sample = SAMPLES.lessons): boolean {
	return named?.includes(id) ?? (!IS_FIXED_SET || sample.names.includes(id));
}

export function chosen<T extends { id: string }>(lessons: readonly T[], sample = SAMPLES.lessons): T[] {
	return lessons.filter(({ id }) => isChosen(id, sample));
}
