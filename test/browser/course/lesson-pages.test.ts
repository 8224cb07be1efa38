// Tests each lesson's static HTML page, which contains its prerendered first step.
import { expect, it } from 'vitest';
import { useSite } from '../support/site.ts';
import { WAIT_TIMEOUT_MS, waitForPage } from '../support/waits.ts';

const site = useSite();

it('can be read without JavaScript, in both languages', async () => {
	const context = await site.browser.newContext({ viewport: { width: 1440, height: 900 }, javaScriptEnabled: false });
	context.setDefaultTimeout(WAIT_TIMEOUT_MS);
	const page = await context.newPage();
	await page.goto(`${site.origin}/first-swarm.html`);
	await page.getByRole('heading', { name: 'Create a swarm' }).waitFor();
	await page.locator('code:visible', { hasText: 'docker swarm init' }).waitFor();
	await site.picture(page, 'lesson-page-without-scripts');
	await page.getByRole('link', { name: '中文' }).click();
	await expect
		.poll(() => page.locator('h1:visible').allTextContents())
		.toEqual([expect.stringMatching(/\p{Script=Han}/u)]);
});

it('shows the static text until the app takes over, and keeps the scroll position', async () => {
	const context = await site.browser.newContext({ viewport: { width: 1024, height: 640 }, locale: 'en-US' });
	context.setDefaultTimeout(WAIT_TIMEOUT_MS);
	const page = await context.newPage();
	const { promise: waits, resolve: deliver } = Promise.withResolvers<void>();
	await page.route('**/lessons/*/en-*.json', async (route) => {
		await waits;
		await route.continue();
	});
	await page.goto(`${site.origin}/quick-start-swarm.html`, { waitUntil: 'commit' });
	// Scroll the prerendered text after the app has started, but before the lesson has loaded.
	await page.waitForSelector('#app > .page', { state: 'attached' });
	const text = page.locator('.first-text:visible');
	const top = await text.evaluate((element) => (element.scrollTop = 60));
	expect(top).toBe(60);
	const title = await page.locator('h1:visible').textContent();
	const tops = (...selectors: string[]) =>
		Promise.all(selectors.map(async (one) => Math.round((await page.locator(`${one}:visible`).boundingBox())!.y)));
	const before = await tops('.first-foot', '.first-tabs');
	deliver();
	await page.waitForSelector('#lesson h1');
	expect(await page.locator('.first').count()).toBe(0);
	expect(await page.locator('#lesson h1').textContent()).toBe(title);
	await waitForPage(page);
	await expect.poll(() => page.locator('#lesson .scroll').evaluate((element) => element.scrollTop)).toBe(60);
	await expect.poll(() => tops('#lesson footer', '#terminal')).toEqual(before);
	expect(await page.evaluate(() => location.hash)).toMatch(/^#\/lesson\/quick-start-swarm\/./);
	// Hash routes work on a lesson's static page just as they do on index.html.
	await page.evaluate(() => void (location.hash = '#/lesson/deep-dive-scale'));
	await expect.poll(() => page.title()).toMatch(/scal/i);
	await page.goBack();
	await expect.poll(() => page.locator('#lesson h1').textContent()).toBe(title);
});

it('lays out the first step before it runs its scripts', async () => {
	const page = await site.browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
	page.setDefaultTimeout(WAIT_TIMEOUT_MS);
	const scripts: string[] = [];
	page.on('request', (request) =>
		scripts.push(...(/(index|live-screens)-.*\.js$/.exec(request.url())?.slice(1) ?? []))
	);
	// Hold back the stylesheet, which blocks layout, to see which scripts are requested before the first paint.
	const worker = page.waitForEvent('worker');
	const download = page.waitForRequest('**/index-*.js');
	let early: string[] | undefined;
	let compiled: number | undefined;
	await page.route('**/index-*.css', async (route) => {
		await Promise.all([worker, download]);
		early = [...scripts];
		compiled ??= await page.evaluate(
			() => document.querySelectorAll('script[src*="/index-"], link[rel=modulepreload]').length
		);
		await route.continue();
	});
	await page.goto(`${site.origin}/first-swarm.html`);
	expect(await page.evaluate(() => 'swarmlab' in window), 'there when the page has loaded').toBe(true);
	expect(early, 'downloaded meanwhile').toEqual(['index']);
	expect(compiled, 'tags that would compile it').toBe(0);
	await expect.poll(() => scripts.toSorted()).toEqual(['index', 'live-screens']);
});
