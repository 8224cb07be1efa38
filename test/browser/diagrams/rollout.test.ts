import { expect, it } from 'vitest';
import { labelFaults } from '../support/readable.ts';
import { axe, useSite } from '../support/site.ts';
import { pauseClock, waitForAnimations } from '../support/waits.ts';

const site = useSite();

it('opens the Rollout diagram by shortcut, and jumps back to moments of an update', async () => {
	const page = await site.open('#/lesson/ship-updates/health');
	await page.locator('#lesson h1').focus();
	await page.keyboard.press('Alt+7');
	await page.evaluate(() => window.swarmlab.speed(10));
	const picture = page.locator('.focus .rollout');
	await expect.poll(() => picture.textContent()).toMatch(/shop_web: Update completed[^]*no later changes/);
	await pauseClock(page);
	expect(await picture.textContent()).toContain("wasn't listening on port 80");
	await waitForAnimations(page);
	expect(await labelFaults(page)).toEqual([]);
	expect(await axe(page)).toEqual([]);

	await picture.locator('[data-mark="flag updating"]').click();
	await expect.poll(() => picture.textContent()).toContain('shop_web: Updating');
	await page.locator('button[title$="(End)"]').click();
	await expect.poll(() => picture.textContent()).toContain('no later changes');
	await page.waitForSelector('button[title$="(End)"]', { state: 'detached' });
	await picture.locator('svg').focus();
	await page.keyboard.press('ArrowDown');
	await page.keyboard.press('Enter');
	await page.locator('button[title$="(End)"]').click();
	await expect.poll(() => picture.textContent()).toContain('no later changes');
	await page.waitForSelector('button[title$="(End)"]', { state: 'detached' });

	await page.getByRole('button', { name: 'Earlier change' }).click();
	await expect.poll(() => picture.textContent()).toContain('shop_web: 2 tasks are running');

	// Go back to a time in an earlier step, and select another service. It must stay selected after returning to the present.
	await page.getByRole('button', { name: 'Later change' }).click();
	await picture.locator('[data-mark="flag updating"]').click();
	await expect.poll(() => picture.textContent()).toContain('shop_web: Updating');
	await page.locator('.focus select').selectOption('shop_bank');
	await page.locator('button[title$="(End)"]').click();
	await page.waitForSelector('button[title$="(End)"]', { state: 'detached' });
	await page.locator('#lesson h1').focus();
	await page.keyboard.press('Alt+x');
	await expect.poll(() => page.locator('.focus .text-view').textContent()).toContain('bank.1');
});

it("prints an earlier step's update with its health checks and its served visitors", async () => {
	const page = await site.open('#/lesson/ship-updates/single');
	await page.waitForSelector('#diagram [data-mark]');
	await page.emulateMedia({ media: 'print' });
	const figure = page.locator('.paper figure', { hasText: 'v2 → v3' }).first();
	await expect.poll(() => figure.textContent()).toMatch(/No requests failed[^]*check passed/);
});
