import { nearestWord } from '../../core/lesson/lesson-error.ts';
import type { Lesson } from '../../core/lesson/lesson-types.ts';

/** Finds a step by its current or former ID. Falls back to the most similar ID, and then to the first step. */
export function findStep({ steps }: Lesson, name: string): { index: number; isNamed: boolean } {
	const named = steps.findIndex(({ id, was }) => id === name || was.includes(name));
	if (named >= 0) return { index: named, isNamed: true };
	const ids = steps.map(({ id }) => id);
	return { index: Math.max(0, ids.indexOf(nearestWord(name, ids, name.length / 2) ?? '')), isNamed: false };
}
