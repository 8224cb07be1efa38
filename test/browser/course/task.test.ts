// Tests that the whole task stays in view, and that finished cards get out of the way.
import type { Locator, Page } from 'playwright';
import { expect, it } from 'vitest';
import { axe, isFocused, useSite } from '../support/site.ts';
import { pauseClock, waitForLayout, waitForPage } from '../support/waits.ts';
import { openShortened } from './shortened-lesson.ts';

const site = useSite().withoutMotion();
const LAPTOP = { viewport: { width: 1366, height: 768 } };

const run = (page: Page, line: string): Promise<unknown> =>
	page.evaluate((text) => window.swarmlab.run(text, { node: 'mgr1' }), line);
const isShrunk = async (card: Locator): Promise<boolean> => (await card.getAttribute('aria-expanded')) === 'false';
const overflowOf = (page: Page): Promise<number> =>
	page.locator('#goals').evaluate((box) => box.scrollHeight - box.clientHeight);

it('a card shrinks at the next action, but not under the pointer, and opens again by keyboard', async () => {
	const page = await site.open('#/lesson/first-swarm/join', LAPTOP);
	const [first, second] = [0, 1].map((n) => page.locator('#lesson .command > .body').nth(n)) as [Locator, Locator];
	async function click(card: Locator): Promise<void> {
		await card.click();
		await card.locator('.again').waitFor();
		await card.click();
		await card.locator('.check').waitFor();
		await waitForLayout(page);
	}
	await click(first);
	expect(await isShrunk(first)).toBe(false);
	const { y } = (await second.boundingBox())!;
	await click(second);
	expect((await second.boundingBox())!.y).toBe(y);

	await page.mouse.move(900, 20);
	await expect.poll(() => isShrunk(first)).toBe(true);
	expect((await first.boundingBox())!.height).toBeLessThan(32);
	expect(await isShrunk(second)).toBe(false);
	expect(await axe(page)).toEqual([]);

	await page.reload();
	await waitForPage(page);
	await second.locator('.check').waitFor();
	expect([await isShrunk(first), await isShrunk(second)]).toEqual([true, false]);

	const recorded = (): Promise<number> =>
		page.evaluate(async () => ((await window.swarmlab.snapshot()) as { commands: unknown[] }).commands.length);
	const before = await recorded();
	await first.press('Enter');
	expect([await isShrunk(first), await isFocused(first)]).toEqual([false, true]);
	await run(page, 'hostname');
	await expect.poll(() => isShrunk(second)).toBe(true);
	expect([await isShrunk(first), await recorded()]).toEqual([false, before + 1]);
});

it('a question shrinks once its reason has been read, and keeps its place', async () => {
	const page = await site.open('#/lesson/swarm-managers/split', LAPTOP);
	const order = (): Promise<string[]> =>
		page.locator('[data-block]').evaluateAll((all) => all.map((one) => one.getAttribute('data-block')!));
	await page.locator('.ask [data-answers] button').first().click();
	await page.getByRole('button', { name: 'Cut wrk1 off from mgr1 and wrk2' }).click();
	const before = await order();
	await page.mouse.move(900, 20);
	await page.evaluate(() => window.swarmlab.speed(10));
	await page.locator('#lesson article').getByText('Find out by scaling').waitFor();
	await run(page, 'docker service scale -d web=9');
	await page.locator('.kept .outcome').waitFor();
	await page.evaluate(() => window.swarmlab.speed(1));
	await page.locator('[data-done] .kept .outcome').waitFor();
	expect((await order()).slice(0, before.length)).toEqual(before);
	await run(page, 'hostname');
	await page.locator('.done-line').press('Enter');
	await expect.poll(() => isFocused(page.locator('.kept'))).toBe(true);
	expect(await page.locator('.kept dd:visible').count()).toBe(3);
});

it("an obstacle leaves the finale's goals and specification in view", async () => {
	const page = await openShortened(site, 'ship-finale', ['images', 'write'], LAPTOP);
	await page.locator('#goals li').first().waitFor();
	await run(page, 'docker swarm leave --force');
	await page.evaluate(() => window.swarmlab.speed(10));
	await page.locator('[data-obstacle] button').waitFor();
	await pauseClock(page);
	await waitForLayout(page);
	expect([await page.locator('#goals li:visible').count(), await overflowOf(page)]).toEqual([2, 0]);
	const view = (await page.locator('#lesson .scroll').boundingBox())!;
	const list = (await page.locator('#lesson article ul').boundingBox())!;
	expect([list.y >= view.y, list.y + list.height <= view.y + view.height]).toEqual([true, true]);
});
