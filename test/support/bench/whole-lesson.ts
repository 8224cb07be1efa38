import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright';
import type { SiteIndex } from '../../../src/app/catalog/site-index.ts';
import type {} from '../../../src/app/api/window-swarmlab.ts';
import type { Lesson } from '../../../src/core/lesson/lesson-types.ts';

/** Matches requests for offline caching, which aren't part of a lesson. Versions before 1.0 name the chunk keep-site. */
export const FOR_OFFLINE = /(cache|keep)-site-|files\.json$/;

/** Disables the service worker, so that an idle page doesn't download the whole site for offline use. */
export async function withoutOffline(page: Page): Promise<void> {
	await page.addInitScript(() => {
		if ('serviceWorker' in navigator) navigator.serviceWorker.register = () => new Promise(() => {});
	});
}

/** Returns the lesson that the page shows. */
export async function lessonOf(page: Page, dist: string): Promise<Lesson> {
	const id = await page.getAttribute('html', 'data-lesson');
	const { lessons } = JSON.parse((await page.textContent('#site-index'))!) as SiteIndex;
	const { files } = lessons.find((lesson) => lesson.id === id)!;
	return JSON.parse(readFileSync(join(dist, files.en!), 'utf8')) as Lesson;
}

/** Returns the URL fragments of the lesson's steps. */
export async function stepsOf(page: Page, dist: string): Promise<string[]> {
	const { id, steps } = await lessonOf(page, dist);
	return steps.map((step) => `#/lesson/${id}/${step.id}`);
}

/** Plays a lesson up to its last step, and then shows each step with its diagram. @param dist the built site */
export async function showWholeLesson(page: Page, dist: string): Promise<void> {
	const steps = await stepsOf(page, dist);
	await page.evaluate(async (addresses) => {
		await window.swarmlab.goto(addresses.length);
		for (const address of addresses.toReversed()) {
			location.hash = address;
			// Wait a few frames, because a lazy module is only requested after the first frame that needs it.
			for (let i = 0; i < 4; i++) await new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn)));
		}
	}, steps);
}
