import { COURSE } from '../built-page.ts';
import { findLessons, readLesson } from '../find-lessons.ts';
import type { ReadLesson } from '../lesson-files.ts';

/**
 * Returns the built-in course's essays, or [] unless the site has all built-in lessons, since the essays link to them.
 */
export function courseEssays(lessons: readonly ReadLesson[]): ReadLesson[] {
	const { files, essays, course } = findLessons([COURSE]);
	const hasCourse = files.every(({ id }) => lessons.some(({ lesson }) => lesson.id === id));
	return hasCourse ? essays.map((file) => ({ file, lesson: readLesson(file, course) })) : [];
}
