// Tests that a page that can't start says why and what to do, in both languages.
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import { page as en } from '../../../src/languages/en/page.ts';
import { DIST, useSite } from '../support/site.ts';
import { WAIT_TIMEOUT_MS, waitForAnimations, waitForPage } from '../support/waits.ts';

const site = useSite();
const LESSON = '#/lesson/quick-start-swarm/init';

/** Opens a page in a fresh profile without collecting its errors, because these tests cause errors on purpose. */
async function blankPage(): Promise<Page> {
	const context = await site.browser.newContext({ viewport: { width: 1024, height: 700 }, locale: 'en-US' });
	context.setDefaultTimeout(WAIT_TIMEOUT_MS);
	return context.newPage();
}

/** Returns the startup error in English and in Chinese. */
async function said(page: Page): Promise<[english: string, chinese: string]> {
	const card = page.locator('#start-problem');
	await card.waitFor();
	expect(await card.getAttribute('role')).toBe('alert');
	const texts = await card.locator('p').allTextContents();
	expect(texts).toHaveLength(2);
	expect(texts[1]).toMatch(/\p{Script=Han}{4}/u);
	return texts as [string, string];
}

it("reloads if a file is missing, and shows an error if it's still missing", async () => {
	const page = await blankPage();
	let asked = 0;
	await page.route('**/assets/index-*.js', (route) => {
		asked++;
		return route.fulfill({ status: 404 });
	});
	await page.goto(`${site.origin}/${LESSON}`);
	expect((await said(page))[0]).toContain("couldn't be loaded. Check your internet connection");
	expect(asked).toBe(2);
	await site.picture(page, 'start-missing-file');
	await page.unroute('**/assets/index-*.js');
	await page.locator('#start-problem button').click();
	await page.waitForSelector('#terminal .xterm-rows');
	expect(await page.locator('#start-problem').count()).toBe(0);
});

it('starts if a missing file loads on the second try', async () => {
	const page = await blankPage();
	await page.route('**/assets/index-*.js', (route) => route.fulfill({ status: 404 }), { times: 1 });
	await page.goto(`${site.origin}/${LESSON}`);
	await page.waitForSelector('#terminal .xterm-rows');
});

it('says that it needs a web server if it was opened as a file', async () => {
	const page = await blankPage();
	await page.goto(`file://${join(DIST, 'index.html')}`);
	expect((await said(page))[0]).toContain('opened Swarmlab as a file');
	const command = await page.locator('#start-problem pre').textContent();
	expect(command).toBe(`python3 -m http.server 8000 --bind 127.0.0.1 --directory "${DIST}/"`);
	await site.picture(page, 'start-file');
});

it('says that the browser is too old', async () => {
	const page = await blankPage();
	await page.addInitScript(() => {
		Reflect.deleteProperty(Promise, 'try');
		Object.defineProperty(window, 'matchMedia', { value: undefined });
	});
	await page.goto(`${site.origin}/${LESSON}`);
	expect((await said(page))[0]).toContain('too old');
});

it('shows the error if its script throws', async () => {
	const page = await blankPage();
	await page.addInitScript(() => Object.defineProperty(window, 'matchMedia', { value: undefined }));
	await page.goto(`${site.origin}/${LESSON}`);
	expect((await said(page))[0]).toMatch(/because of an error: TypeError: .*matchMedia/);
});

it('asks to be opened in its own tab if its frame is too restricted', async () => {
	const outer = createServer((_request, response) => {
		response.setHeader('content-type', 'text/html');
		response.end(`<iframe sandbox="allow-scripts" src="${site.origin}/" width="900" height="500"></iframe>`);
	}).listen(0, '127.0.0.1');
	await new Promise((listening) => outer.once('listening', listening));
	const page = await blankPage();
	await page.goto(`http://127.0.0.1:${(outer.address() as AddressInfo).port}/`);
	await expect
		.poll(() => page.frameLocator('iframe').locator('#start-problem p').first().textContent())
		.toContain(`Open it in its own tab: ${site.origin}`);
	outer.close();
});

it('reports a stalled stylesheet, although that blocks rendering, and uses it when it arrives', async () => {
	const page = await blankPage();
	const { promise: released, resolve: release } = Promise.withResolvers<void>();
	await page.route('**/index-*.css', (route) => released.then(() => route.continue()));
	await page.goto(`${site.origin}/${LESSON}`, { waitUntil: 'commit' });
	expect((await said(page))[0]).toContain('still loading');
	release();
	await page.locator('#start-problem').waitFor({ state: 'detached' });
	expect(await page.evaluate(() => getComputedStyle(document.body).fontFamily)).toContain('system-ui');
});

it('says that a lesson cannot be loaded, and loads it the next time', async () => {
	const page = await site.open(LESSON);
	await page.route('**/lessons/*/en-*.json', (route) => route.abort());
	await page.evaluate(() => void (location.hash = '#/lesson/deep-dive-scale'));
	await expect.poll(() => page.locator('.page > .note').textContent()).toContain(en.fileMissing.title);
	site.complaints = [];
	await page.unroute('**/lessons/*/en-*.json');
	await page.evaluate(() => void (location.hash = '#/contents'));
	await page.evaluate(() => void (location.hash = '#/lesson/deep-dive-scale'));
	await expect.poll(() => page.title()).toMatch(/scal/i);
});

it('retries a chunk that failed to load', async () => {
	const page = await blankPage();
	for (const type of ['js', 'css'])
		await page.route(`**/assets/cluster-views-*.${type}`, (route) => route.abort(), { times: 1 });
	await page.goto(`${site.origin}/${LESSON}`);
	await page.waitForSelector('#diagram .focus > *');
	expect(await page.locator('.time-tools').evaluate((tools) => getComputedStyle(tools).display)).toBe('flex');
	expect(await page.locator('.page > .note').count()).toBe(0);
});

it('continues without the diagrams if they fail to load, and says so', async () => {
	const page = await blankPage();
	await page.route('**/assets/cluster-views-*.js', (route) => route.abort());
	await page.goto(`${site.origin}/${LESSON}`);
	await expect.poll(() => page.locator('.page > .note').textContent()).toContain(en.fileMissing.title);
	await page.evaluate(() => window.swarmlab.type('hostname\r'));
	await expect.poll(() => page.evaluate(() => window.swarmlab.screen())).toMatch(/hostname\n\w+/);
	expect(await page.locator('#start-problem').count()).toBe(0);
});

it('lets you leave a lesson while the next step and a hint are still loading', async () => {
	const page = await blankPage();
	page.on('pageerror', (error) => site.complaints.push(String(error)));
	const { promise: released, resolve: release } = Promise.withResolvers<void>();
	const held: string[] = [];
	await page.route(/\/assets\/(finish-step|extras)-.{8}\.js/, async (route) => {
		held.push(route.request().url());
		await released;
		await route.continue();
	});
	await page.goto(`${site.origin}/#/lesson/first-swarm`);
	await waitForPage(page);
	await page.locator('#lesson').press('Alt+h');
	await page.evaluate(() => window.swarmlab.type('docker swarm init\r'));
	await page.getByRole('button', { name: /^Next: / }).click();
	for (const name of ['finish-step', 'extras']) await expect.poll(() => held.join()).toContain(name);
	await page.evaluate(() => void (location.hash = '#/contents'));
	await page.locator('#lesson').waitFor({ state: 'detached' });
	release();
	for (const url of held) await page.addScriptTag({ url, type: 'module' });
	await waitForAnimations(page);
	expect(await page.locator('h1').textContent()).toBe(en.contents.title);
	expect(new URL(page.url()).hash).toBe('#/contents');
});
