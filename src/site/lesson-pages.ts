import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Course } from '../core/lesson/course/course.ts';
import type { Lesson } from '../core/lesson/lesson-types.ts';
import { escapeText } from '../core/formats/html.ts';
import { writeEmbedFiles } from './embed-files.ts';
import { firstScreen } from './first-screen.ts';
import { lessonPage } from './lesson-page.ts';
import type { Pictures } from './previews/picture.ts';
import { siteLanguages } from './site-languages.ts';

/**
 * Writes each lesson's page and embed preview next to a site's index.html. Call `loadLanguages` first.
 * @param styles extra CSS for lesson pages
 * @param address the site's URL, if known
 */
export function writeLessonPages(
	site: string,
	lessons: readonly Lesson[],
	course: Course,
	styles: string,
	address: string | undefined,
	pictures?: Pictures
): void {
	const index = readFileSync(join(site, 'index.html'), 'utf8');
	const languages = siteLanguages(lessons);
	for (const id of new Set(lessons.map((lesson) => lesson.id))) {
		const own = lessons.filter((lesson) => lesson.id === id);
		writeFileSync(
			join(site, `${id}.html`),
			(own[0]!.incident ?? own[0]!.project)
				? lessonPage(index, styles, own.map(inBrief), course, undefined, languages)
				: lessonPage(index, styles, own, course, firstScreen(own[0]!), languages)
		);
	}
	writeEmbedFiles(site, lessons, address, pictures);
}

/**
 * Reduces a lesson to its summary. Incidents and projects can't be prerendered, because the browser picks their
 * variant.
 */
const inBrief = (lesson: Lesson): Lesson => ({
	...lesson,
	intro: '',
	steps: [{ ...lesson.steps[0]!, blocks: [{ type: 'html', html: `<p>${escapeText(lesson.summary)}</p>` }] }]
});
