import { expect, it } from 'vitest';
import { moments as t } from '../../../src/languages/en/cluster/moments.ts';
import { axe, enterTerminal, isFocused, prompted, shows, startSandbox, tabTo, useSite } from '../support/site.ts';
import { pauseClock } from '../support/waits.ts';
import { stepUntil } from './step-until.ts';

const site = useSite().withoutMotion();

it('steps through an election by keyboard, and leaves the cluster and the terminal as they are', async () => {
	const page = await site.open('#/sandbox');
	await startSandbox(page, 3, 0);
	await enterTerminal(page, 'mgr2');
	await prompted(page, 'mgr2');
	await pauseClock(page);
	await page.evaluate(() => window.swarmlab.fault('power off mgr1'));
	const line = page.locator('#explanation');
	const sentence = (): Promise<string | null> => line.locator('.sentence').textContent();
	await expect.poll(() => page.locator('.focus [data-last-action]').textContent()).toContain('You cut the power');
	expect(await line.textContent()).not.toContain('You cut the power');
	// Half a minute after the election, the new leader marks mgr1 Down, which is another story.
	await stepUntil(page, async () => /mgr[23] became leader/.test((await sentence())!));
	const state = () => page.evaluate(async () => [await window.swarmlab.hash(), window.swarmlab.screen('mgr2')]);
	const before = await state();

	await page.locator('#diagram').focus();
	await tabTo(page, line.getByRole('button', { name: t.openLong }));
	await page.keyboard.press('Enter');
	await expect.poll(sentence).toContain('You cut the power to mgr1');
	expect(await isFocused(line.getByRole('button', { name: t.next }))).toBe(true);
	const position = (): Promise<string | null> => line.locator('.position').textContent();
	const count = Number((await position())!.at(-1));
	for (let n = 2; n <= count; n++) {
		await page.keyboard.press('ArrowRight');
		await expect.poll(position).toBe(t.position(n, count));
	}
	await page.keyboard.press('ArrowLeft');
	await expect.poll(sentence).toMatch(/mgr[23] voted for mgr[23]/);
	// At this point of the replay, the diagram shows a vote for a candidate that isn't the leader yet.
	await expect
		.poll(() => page.locator('.focus [data-bubble] text').allTextContents())
		.toEqual([expect.stringMatching(/time's up/i), 'Vote for me?', 'Yes', expect.stringMatching(/^2 votes.*enough$/)]);
	const roles = (role: string): Promise<number> => page.locator(`.focus [data-role=${role}]`).count();
	expect([await roles('candidate'), await roles('leader')]).toEqual([1, 0]);
	expect(await line.locator('[aria-live]').textContent()).toContain('voted for');
	expect(await axe(page)).toEqual([]);
	expect(await state()).toEqual(before);

	// Typing returns to the present, instead of starting a branch in the past.
	await enterTerminal(page, 'mgr2');
	await page.keyboard.type('echo still here');
	await shows(page, 'mgr2', /echo still here$/);
	await expect.poll(sentence).toMatch(/became leader/);
	// The election stays in the picture, with its result.
	await expect.poll(() => page.locator('.focus [data-bubble] text').last().textContent()).toMatch(/^2 votes.*leader$/);
	await page.evaluate(() => window.swarmlab.play());
	expect((await page.evaluate(() => window.swarmlab.run('docker node ls', { node: 'mgr2' }))).code).toBe(0);
});

it("shows a scheduler's decision as a single moment, with a way back to the present", async () => {
	const page = await site.open('#/sandbox');
	await startSandbox(page, 1, 1);
	await page.evaluate(async () => {
		window.swarmlab.speed(25);
		await window.swarmlab.run('docker service create --quiet --name web nginx', { node: 'mgr1' });
	});
	await pauseClock(page);
	await page.locator('.focus [data-mark^="task "]').first().click();
	await page.getByRole('menuitem', { name: /^Why/ }).click();
	const line = page.locator('#explanation');
	await expect.poll(() => line.locator('.sentence').textContent()).toContain('The scheduler put web.1 on');
	expect(await line.locator('.steps').count()).toBe(0);
	await line.locator('.back').click();
	await expect.poll(() => line.locator('.sentence').textContent()).toContain('web.1 is running');
});
