import type { BrowserContextOptions, Page } from 'playwright';
import type { Lesson } from '../../../src/core/lesson/lesson-types.ts';
import type { Site } from '../support/site.ts';
import { waitForPage } from '../support/waits.ts';

/**
 * Serves a long lesson with only some of its steps, and opens the last of them. The page plays all earlier steps before
 * it shows one, and the whole lesson before it explains an obstacle, which can take most of a test's time.
 */
export async function openShortened(
	site: Site,
	id: string,
	stepIds: readonly string[],
	options: BrowserContextOptions = {}
): Promise<Page> {
	const page = await site.open('#/contents', options);
	await page.route(new RegExp(`/lessons/${id}/(?!editions-)[^/]+\\.json$`), async (route) => {
		const lesson = (await (await route.fetch()).json()) as Lesson;
		await route.fulfill({ json: { ...lesson, steps: lesson.steps.filter((step) => stepIds.includes(step.id)) } });
	});
	await page.evaluate((hash) => (location.hash = hash), `#/lesson/${id}/${stepIds.at(-1)}`);
	await page.waitForSelector('#lesson article');
	await waitForPage(page);
	return page;
}
