import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Course } from '../core/lesson/course.ts';
import { writeLessonPages } from './lesson-pages.ts';
import { builtPage, lessonPageStyles } from './built-page.ts';
import { writeFileList } from './file-list.ts';
import { hasIndex, lessonFiles, withIndex, type ReadLesson } from './lesson-files.ts';

/**
 * Writes a complete site with these lessons into an empty folder.
 * @param address of the site, if it's known (embed-files.ts)
 * @throws LessonError, InputError
 */
export function writeSite(folder: string, lessons: readonly ReadLesson[], course: Course, address?: string): void {
	const write = (name: string, content: string | Uint8Array): void => {
		const file = join(folder, name);
		mkdirSync(dirname(file), { recursive: true });
		writeFileSync(file, content);
	};
	const { index, shown, files } = lessonFiles(lessons, course);
	for (const [name, content] of files) write(name, content);
	for (const [name, content] of builtPage()) {
		const html = name.endsWith('.html') ? Buffer.from(content).toString() : '';
		write(name, hasIndex(html) ? withIndex(html, index) : content);
	}
	writeLessonPages(folder, shown, course, lessonPageStyles(), address);
	writeFileList(folder);
}
