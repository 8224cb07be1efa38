import type { Lesson } from '../../src/core/lesson/lesson-types.ts';
import { findLessons, readLesson, type LessonFile } from '../../src/site/find-lessons.ts';
import type { readLessons } from '../../src/site/read-lessons.ts';

/** The files of Swarmlab's own course. */
export const COURSE = findLessons(['lessons']);

const parsed = new Map<string, Lesson>();

/** Returns a copy of a built-in lesson, which the caller may change. Each lesson is only parsed once per process. */
export function courseLesson(file: LessonFile): Lesson {
	if (!parsed.has(file.path)) parsed.set(file.path, readLesson(file, COURSE.course));
	return structuredClone(parsed.get(file.path)!);
}

/** Like `readLessons` for the built-in course, but without the essays. */
export function wholeCourse(): Omit<ReturnType<typeof readLessons>, 'essays'> {
	return { lessons: COURSE.files.map((file) => ({ file, lesson: courseLesson(file) })), course: COURSE.course };
}
