import { expect, it } from 'vitest';
import { page as en } from '../../../src/languages/en/page.ts';
import { Learner } from '../lessons/learner.ts';
import { axe, isFocused, tabTo, useSite } from '../support/site.ts';
import { PHONE } from '../support/touch.ts';
import { listenTo, waitForAnimations, waitForLayout } from '../support/waits.ts';

const site = useSite().withoutMotion();
const STEP = '#/lesson/deep-dive-managers/return';

it('answering keeps the focus in place, and the verdict is announced once the outcome is known', async () => {
	const page = await site.open(STEP);
	const learner = new Learner(page, expect);
	await learner.toLesson();
	expect(await page.locator('#lesson .outcome').count()).toBe(0);
	// The answers' number shortcuts are hidden until an answer has the focus, because digits would go to the terminal.
	expect(await page.locator('.ask .key:visible').count()).toBe(0);
	await tabTo(page, page.locator('.ask [data-answers] button').first());
	expect(await page.locator('.ask .key:visible').count()).toBe(3);
	// Press 2 to choose the second answer.
	const said = await page.locator('.ask [data-answers] button').nth(1).locator('> span').last().textContent();
	await learner.predict(2);
	const kept = page.locator('#lesson .kept');
	expect(await isFocused(kept)).toBe(true);
	expect(await kept.locator('.guess').textContent()).toContain(said);
	expect(await kept.locator('.outcome').count()).toBe(0);
	await tabTo(page, page.locator('#lesson button:has(> .chip)'));
	const spoken = await listenTo(page, '#spoken');
	const heard = async (): Promise<string> => (await spoken()).join('\n');
	await page.keyboard.press('Enter');
	await expect.poll(heard).toContain(en.command.caused(false, 'Cut the power to the leader'));
	await page.evaluate(() => window.swarmlab.speed(25));
	await expect.poll(() => kept.locator('.outcome').count()).toBe(1);
	await page.evaluate(() => window.swarmlab.speed(1));
	expect(await kept.locator('dt').allTextContents()).toEqual([
		en.predict.review.happened,
		en.predict.review.said,
		en.predict.review.why
	]);
	expect(await kept.locator('.asked').textContent()).toMatch(/^The leader loses power\. How long/);
	const outcome = await kept.locator('.outcome').textContent();
	await expect.poll(heard).toContain(outcome);
	// The prediction's result stays above the fault's button, which must keep the focus.
	expect(await page.locator('.block:has(.kept) ~ .block button:focus > .chip').count()).toBe(1);
	expect(await axe(page)).toEqual([]);
});

it('a command that ran too early has no check mark while the step asks for it', async () => {
	const page = await site.open('#/lesson/quick-start-services/create');
	await page.locator('#lesson').getByRole('button', { name: en.predict.skip, exact: true }).click();
	const cards = page.locator('#lesson .command');
	const run = async (text: string): Promise<void> => {
		const card = cards.filter({ hasText: text });
		await card.locator('> .body').click();
		await card.locator('.again').waitFor();
		await page.keyboard.press('Enter');
		await card.locator('.check').waitFor();
	};
	await run('docker service ls');
	await run('docker service create');
	await expect.poll(() => page.locator('#lesson').textContent()).toContain('Optional: run');
	expect(await cards.filter({ hasText: 'docker service ls' }).locator('.check').count()).toBe(0);
});

it("on a phone, a new question doesn't scroll past a command that comes before it", async () => {
	const page = await site.open('#/lesson/quick-start-pitfalls/module', PHONE);
	const cards = page.locator('#lesson .command');
	for (const card of [cards.nth(0), cards.nth(1)]) {
		await card.locator('> .body').tap();
		await card.and(page.locator('.ran')).waitFor();
		await waitForLayout(page);
	}
	await page.locator('#lesson .ask').waitFor();
	await waitForAnimations(page);
	const [pane, next] = [await page.locator('#lesson .scroll').boundingBox(), await cards.nth(2).boundingBox()];
	expect(next!.y).toBeGreaterThanOrEqual(pane!.y);
});
