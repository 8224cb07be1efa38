import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { CACHE } from '../../src/clone/cache.mjs';
import { fingerprint, TOOLS } from '../../src/clone/fingerprint.mjs';
import type { Lesson } from '../../src/core/lesson/lesson-types.ts';
import { findLessons, readLesson, type LessonFile } from '../../src/site/find-lessons.ts';
import type { readLessons } from '../../src/site/read-lessons.ts';
import { replaceFile } from '../support/replace-file.ts';

/** The files of Swarmlab's own course. */
export const COURSE = findLessons(['lessons']);

const PARSED = join(CACHE, 'lessons');
/** Changes with everything that parsing depends on, besides a lesson's own folder. */
const sharedStamp = fingerprint([
	...['src/core', 'src/site', 'src/languages', ...TOOLS],
	...readdirSync('lessons').flatMap((name) => (name.endsWith('.yaml') ? `lessons/${name}` : []))
]);

/** Returns a copy of a built-in lesson, which the caller may change. Parsed lessons are cached on disk, for all processes. */
export function courseLesson(file: LessonFile): Lesson {
	const path = join(PARSED, `${file.id}.${file.language}`);
	const stamp = Buffer.from(sharedStamp + process.version + fingerprint([dirname(file.path)]));
	const cached = existsSync(path) ? readFileSync(path) : undefined;
	if (cached?.subarray(0, stamp.length).equals(stamp)) return deserialize(cached.subarray(stamp.length)) as Lesson;
	const bytes = serialize(readLesson(file, COURSE.course));
	replaceFile(path, Buffer.concat([stamp, bytes]));
	return deserialize(bytes) as Lesson;
}

/** Like `readLessons` for the built-in course, but without the essays. */
export function wholeCourse(): Omit<ReturnType<typeof readLessons>, 'essays'> {
	return { lessons: COURSE.files.map((file) => ({ file, lesson: courseLesson(file) })), course: COURSE.course };
}
