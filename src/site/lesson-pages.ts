import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Course } from '../core/lesson/course/course.ts';
import type { Lesson } from '../core/lesson/lesson-types.ts';
import { escapeText } from '../core/formats/html.ts';
import { writeEmbedFiles } from './embed-files.ts';
import { firstScreen } from './first-screen.ts';
import { lessonPage } from './lesson-page.ts';

/**
 * Writes a page for each lesson next to a site's index.html, and the previews for embedding it. The languages must
 * have been loaded.
 * @param styles what only these pages need
 * @param address of the site, if it's known (embed-files.ts)
 */
export function writeLessonPages(
	site: string,
	lessons: readonly Lesson[],
	course: Course,
	styles: string,
	address: string | undefined
): void {
	const index = readFileSync(join(site, 'index.html'), 'utf8');
	for (const id of new Set(lessons.map((lesson) => lesson.id))) {
		const own = lessons.filter((lesson) => lesson.id === id);
		writeFileSync(
			join(site, `${id}.html`),
			(own[0]!.incident ?? own[0]!.project)
				? lessonPage(index, styles, own.map(inBrief), course)
				: lessonPage(index, styles, own, course, firstScreen(own[0]!))
		);
	}
	writeEmbedFiles(site, lessons, address);
}

/** An incident's report and a project's brief depend on the variant, which the page chooses. */
const inBrief = (lesson: Lesson): Lesson => ({
	...lesson,
	intro: '',
	steps: [{ ...lesson.steps[0]!, blocks: [{ type: 'html', html: `<p>${escapeText(lesson.summary)}</p>` }] }]
});
