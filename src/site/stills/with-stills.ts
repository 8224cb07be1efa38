import { figuresOf } from '../../core/lesson/figure/figure.ts';
import type { ReadLesson } from '../lesson-files.ts';
import { loadDrawing } from './load-drawing.ts';

export const hasFigures = ({ lesson }: ReadLesson): boolean => figuresOf(lesson).length > 0;

/** Adds still images to the lessons' figures. Only loads the rendering bundle if there are figures. */
export function lessonsWithStills(lessons: readonly ReadLesson[]): Promise<ReadLesson[]> {
	return Promise.all(
		lessons.map(async (one) =>
			hasFigures(one) ? { ...one, lesson: await (await loadDrawing()).withStills(one.lesson) } : one
		)
	);
}
