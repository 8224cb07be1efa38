// Tests that work survives being open in two tabs, and being exported as a link, a file or an embed.
import type { Page } from 'playwright';
import { expect, it, onTestFinished } from 'vitest';
import { branches } from '../../../src/languages/en/branches.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { share as shareWords } from '../../../src/languages/en/share.ts';
import { serveBlog } from '../blog/blog.ts';
import { prompted, shows, startSandbox, textOf, useSite } from '../support/site.ts';
import { fromMenu } from '../support/workspace.ts';
import { waitForMachines, waitForPage, waitForSession } from '../support/waits.ts';

const site = useSite().withoutMotion();
const run = (page: Pick<Page, 'evaluate'>, command: string): Promise<string> =>
	page.evaluate(async (line) => (await window.swarmlab.run(line)).stdout, command);
/** Simulates switching tabs, which makes the page save its work. */
const turnAway = (page: Page): Promise<boolean> =>
	page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));

async function tabBeside(page: Page, url: string): Promise<Page> {
	const tab = await page.context().newPage();
	await tab.goto(url);
	await waitForPage(tab);
	return tab;
}

it('saves both sessions if a lesson is open in two tabs, and offers the other one', async () => {
	const one = await site.open('#/lesson/first-swarm');
	await run(one, 'echo both > notes');
	await turnAway(one);
	// Delay the second tab's simulation, so that the first tab saves new work after the second has read the stored session.
	const two = await one.context().newPage();
	const { promise: held, resolve: arrive } = Promise.withResolvers<void>();
	await one.context().route(/assets\/sim-base/, (route) => held.then(() => route.continue()));
	await two.goto(one.url());
	await two.waitForSelector('#lesson');
	await run(one, 'echo one >> notes');
	await turnAway(one);
	arrive();
	await waitForPage(two);
	await run(two, 'echo two >> notes');
	await turnAway(two);
	await two.getByText(en.otherTab.lesson.title).waitFor();
	await one.close();
	await two.close();

	const later = await tabBeside(one, one.url());
	const first = await run(later, 'cat notes');
	await later.getByRole('button', { name: en.otherTab.lesson.open }).click();
	expect([first, await run(later, 'cat notes')].sort()).toEqual(['both\none\n', 'both\ntwo\n']);
});

it('puts all branches of a sandbox into its link, its recording and its embed code', async () => {
	const page = await site.open('#/sandbox', { permissions: ['clipboard-read', 'clipboard-write'] });
	await startSandbox(page, 1, 0);
	for (const line of ['echo first > notes', 'undo', 'echo second > notes']) {
		await page.evaluate((keys) => window.swarmlab.type(`${keys}\r`), line);
		if (line === 'undo') await page.getByRole('button', { name: /branches/i }).waitFor();
		else await shows(page, 'mgr1', line);
		await prompted(page, 'mgr1');
	}
	const copied = async (name: string, done: string): Promise<string> => {
		await page.getByRole('button', { name }).click();
		await page.getByText(done).waitFor();
		return page.evaluate(() => navigator.clipboard.readText());
	};
	const download = page.waitForEvent('download');
	await fromMenu(page, en.top.save);
	const buffer = Buffer.from(await textOf(await download));
	await page.getByRole('button', { name: en.top.share }).click();
	const link = await copied(shareWords.copy, 'Link copied');
	const code = await copied(shareWords.copyEmbed.copy, shareWords.copyEmbed.copied);

	const hasBoth = async (other: Page): Promise<void> => {
		await waitForSession(other);
		await shows(other, 'mgr1', 'echo second');
		await other.getByRole('button', { name: /branches/i }).click();
		await other.getByRole('button', { name: branches.goOn }).click();
		await shows(other, 'mgr1', 'echo first');
	};
	const other = await site.open(link.slice(link.indexOf('#')));
	await hasBoth(other);
	await other.goto(`${site.origin}/#/sandbox`);
	await other.waitForSelector('.go .button');
	await other
		.locator('input[type=file]')
		.first()
		.setInputFiles({ name: 'a.json', mimeType: 'application/json', buffer });
	await hasBoth(other);

	const blog = await serveBlog(site.origin, { post: code.replace('<swarm-lab ', '<swarm-lab loading="eager" ') });
	onTestFinished(() => blog.close());
	const post = await (await site.browser.newContext()).newPage();
	await post.goto(`${blog.origin}/post`);
	const frame = (await (await post.waitForSelector('iframe')).contentFrame())!;
	await waitForMachines(frame);
	expect(await run(frame, 'cat notes; rm notes')).toBe('second\n');
	await post.evaluate(() => (document.querySelector('swarm-lab') as unknown as { reset(): Promise<void> }).reset());
	expect(await run(frame, 'cat notes')).toBe('second\n');
});
