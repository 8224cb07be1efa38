import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Plugin } from 'vite';
import { findLessons, readLesson } from '../site/find-lessons.ts';
import type * as LessonPages from '../site/lesson-pages.ts';
import { bundled } from './bundled.ts';

/**
 * Gives each lesson a page of its own and a preview, as `swarmlab site` does.
 * @param address of the site, if it's known
 */
export function lessonPages(folder: string, address: string | undefined): Plugin {
	return {
		name: 'swarmlab-lesson-pages',
		apply: 'build',
		writeBundle: {
			// The previews need the pages for embedding.
			sequential: true,
			async handler({ dir }) {
				// It has the whole simulation, which Vite would otherwise load whenever it reads its configuration.
				const code = await bundled(resolve('src/site/lesson-pages.ts'), { target: 'node20' });
				// Libraries that call `require` only work in a real file.
				const script = resolve(dir!, 'lesson-pages.mjs');
				writeFileSync(script, code);
				const loading = import(pathToFileURL(script).href).finally(() => rmSync(script));
				const { loadLanguages, writeLessonPages } = (await loading) as typeof LessonPages;
				await loadLanguages();
				const { files, course } = findLessons([resolve(folder)]);
				const lessons = files.map((file) => readLesson(file, course));
				writeLessonPages(dir!, lessons, course, readFileSync('src/app/ui/styles/first-step.css', 'utf8'), address);
			}
		}
	};
}
