import { resolve } from 'node:path';
import type { Course } from '../core/lesson/course/course.ts';
import { LessonError } from '../core/lesson/lesson-error.ts';
import { byLanguage, LANGUAGE_INFO } from '../core/locale/languages.ts';
import { fileIn, findLessons, hasLesson, loadCourse, readLesson, readText, LESSON_FILE } from './find-lessons.ts';
import type { ReadLesson } from './lesson-files.ts';
import { shownPath } from './shown-path.ts';

/**
 * Reads all lessons and essays in these folders. A path may also be a single lesson's folder.
 * @throws LessonError if a lesson is invalid, or a course lists a missing lesson
 */
export function readLessons(paths: readonly string[]): { lessons: ReadLesson[]; essays: ReadLesson[]; course: Course } {
	const { files: all, essays, course } = findLessons(paths);
	const files = all.filter((file) => !essays.includes(file));
	for (const path of paths.map((given) => resolve(given))) {
		if (hasLesson(path)) continue;
		const listed = loadCourse(path).chapters.flatMap(({ lessons }) => lessons);
		const missing = listed.find((id) => !files.some((file) => file.id === id));
		if (missing !== undefined) throw missingLesson(path, missing);
	}
	const ids = [...new Set(files.map(({ id }) => id))];
	// With several folders, put unlisted lessons first. They're usually the author's own, followed by the built-in
	// course.
	const withChapter = inChapters(course, ids, paths.length > 1);
	const checked = new Set<string>();
	const read = (file: ReadLesson['file']): ReadLesson => {
		const lesson = readLesson(file, withChapter, undefined, checked);
		checked.add(file.shown);
		return { file, lesson };
	};
	return { lessons: files.map(read), essays: essays.map(read), course: withChapter };
}

/** Adds a chapter for the lessons that no course lists, unless the site has only one lesson. */
function inChapters(course: Course, ids: readonly string[], isFirst: boolean): Course {
	const lessons = ids.filter((id) => !course.defaults.has(id));
	if (lessons.length === 0 || ids.length < 2) return course;
	const chapter = { id: 'lessons', title: byLanguage((language) => LANGUAGE_INFO[language].lessons), lessons };
	const chapters = isFirst ? [chapter, ...course.chapters] : [...course.chapters, chapter];
	const defaults = lessons.map((id) => [id, { chapter: chapter.id }] as const);
	return { ...course, chapters, defaults: new Map([...course.defaults, ...defaults]) };
}

function missingLesson(folder: string, id: string): LessonError {
	const file = fileIn(folder, 'course.yaml')!;
	const lines = readText(file).split('\n');
	const line = lines.findIndex((text) => text.split(/[^a-z0-9-]+/).includes(id)) + 1;
	return new LessonError(
		shownPath(file),
		line,
		`the course lists the lesson \`${id}\`, but its folder lacks ${LESSON_FILE}.`
	);
}
