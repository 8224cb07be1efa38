import { basename, dirname, join, resolve } from 'node:path';
import type { Course } from '../core/lesson/course/course.ts';
import { SOURCE_LANGUAGE } from '../core/locale/languages.ts';
import { COURSE } from '../site/built-page.ts';
import { findLessons, hasLesson, isFolder, loadCourse } from '../site/find-lessons.ts';
import { InputError } from '../site/input-error.ts';
import { inOrder, type ReadLesson } from '../site/lesson-files.ts';
import { readLessons } from '../site/read-lessons.ts';

export interface ScormContents {
	/** Lesson IDs, in the order that the learning platform should list them. */
	ids: string[];
	lessons: ReadLesson[];
	course: Course;
	/** The package's title, or undefined for a single lesson, whose own title is used. */
	title: string | undefined;
}

/**
 * Loads the lessons selected by `swarmlab site ARG… --scorm NAME…`.
 * @param names folders, lesson IDs or chapter IDs
 * @param words the positional arguments. Course folders are searched for IDs; the rest count as names, so that `--scorm
 * lessons/ship-*` works
 * @throws InputError, LessonError
 */
export function scormContents(names: readonly string[], words: readonly string[]): ScormContents {
	const places = words.filter((word) => isFolder(word) && !hasLesson(word));
	const wanted = [...names, ...words.filter((word) => !places.includes(word))];
	const folders = [
		...new Set(wanted.flatMap((name) => foldersOf(name, [...places, COURSE])).map((path) => resolve(path)))
	];
	const ids = folders.map((folder) => basename(folder));
	const twice = ids.find((id, i) => ids.indexOf(id) < i);
	if (twice !== undefined)
		throw new InputError(`two different lessons are called ${twice}. Rename one of their folders.`);
	const { lessons, course } = readLessons(folders);
	const chapter = course.chapters.find((one) => ids.every((id) => one.lessons.includes(id)));
	const title = chapter?.title[SOURCE_LANGUAGE] ?? Object.values(chapter?.title ?? {})[0] ?? 'Swarmlab';
	return { ids, lessons, course, title: ids.length > 1 ? title : undefined };
}

/** Resolves a name to lesson folders. If a lesson and a chapter share an ID, `chapter:ID` selects the chapter. */
function foldersOf(name: string, places: readonly string[]): string[] {
	const { files, course } = findLessons(isFolder(name) ? [name] : []);
	const found = new Map(files.map(({ id, path }) => [id, dirname(path)]));
	if (found.size > 0) return inOrder(course, [...found.keys()]).map((id) => found.get(id)!);
	for (const place of places) {
		if (hasLesson(join(place, name))) return [join(place, name)];
		const chapter = loadCourse(place).chapters.find(({ id }) => name === id || name === `chapter:${id}`);
		if (!chapter?.lessons.length) continue;
		const lost = chapter.lessons.find((id) => !hasLesson(join(place, id)));
		if (lost !== undefined)
			throw new InputError(`the chapter ${chapter.id} lists ${lost}, but ${place} has no such lesson`);
		return chapter.lessons.map((id) => join(place, id));
	}
	const chapters = new Set(places.flatMap((place) => loadCourse(place).chapters.map(({ id }) => id)));
	throw new InputError(
		`there's no lesson ${name}. If it's yours, give its folder, as in --scorm lessons/${basename(name)}. These chapters work, too: ${[...chapters].join(', ')}`
	);
}
