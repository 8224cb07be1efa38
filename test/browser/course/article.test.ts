// Tests reading along with an article.
import { expect, it } from 'vitest';
import { article } from '../../../src/languages/en/article.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { axe, useSite } from '../support/site.ts';

const site = useSite().withoutMotion();

it("an article's page leads to its steps and shows their progress, and a step leads back to its section", async () => {
	const page = await site.open('#/article/deep-dive');
	expect(await page.locator('cite').textContent()).toBe('Docker Deep Dive, chapter 10');
	expect(await page.locator('section em').first().textContent()).toBe(en.step.addition);
	expect(await axe(page)).toEqual([]);
	const first = page.locator('[data-section=lock] a').first();
	await first.click();
	const section = page.locator('#lesson a.section');
	await expect.poll(() => section.textContent()).toContain('Security and locking');
	await page.evaluate(async () => {
		await window.swarmlab.run('echo tea | docker secret create db_password -', { node: 'mgr1' });
	});
	await expect.poll(() => page.locator('[data-disk=open]').count()).toBe(3);
	await page.getByRole('button', { name: 'Skip', exact: true }).click();
	await page.evaluate(() => window.swarmlab.run('docker swarm update --autolock=true', { node: 'mgr1' }));
	await expect.poll(() => page.locator('[data-disk=locked]').count()).toBe(3);

	await page.waitForFunction(() =>
		localStorage.getItem('swarmlab.progress.deep-dive-lock')?.includes('"done":["lock"')
	);
	await section.click();
	await page.locator('[data-section=lock].named').waitFor();
	await expect.poll(() => first.textContent()).toContain(en.step.state.done);

	await page.evaluate(() => (location.hash = '#/article/none'));
	await page.getByRole('heading', { name: article.missing }).waitFor();
});

it('a puzzle has a tab for each machine that it names', async () => {
	const page = await site.open('#/lesson/deep-dive-lock/rotate');
	await page.locator('[role=tab][data-machine=mgr3]').waitFor();
	expect(await page.locator('[role=tab][data-machine]').count()).toBeLessThan(6);
});
