import { expect, it } from 'vitest';
import { labelFaults } from '../support/readable.ts';
import { axe, useSite } from '../support/site.ts';
import { chooseDiagram } from '../support/workspace.ts';

const site = useSite();

it('opens the App diagram by shortcut, shows where requests fail, collapses a stack by keyboard, and has a text version', async () => {
	const page = await site.open('#/lesson/ship-secrets/repair');
	await page.locator('#lesson h1').focus();
	await page.keyboard.press('Alt+6');
	const app = page.locator('.focus .app');
	const link = app.locator('[data-link="service shop_blog > service shop_db"]');
	await expect.poll(() => link.textContent()).toContain('Login refused');
	expect(await app.locator('[data-box=shop_blog] .setting').allTextContents()).toEqual([
		expect.stringContaining('db_password_v2')
	]);
	await app.locator('.dot.reply').first().waitFor();
	await expect.poll(() => labelFaults(page)).toEqual([]);
	expect(await axe(page)).toEqual([]);
	await site.picture(page, 'app');

	await app.locator('[data-box=shop_db] .name').click();
	await app.locator('[data-box=shop_db][aria-current=true]').waitFor();
	expect(await page.getByRole('menu').count()).toBe(0);

	await page.emulateMedia({ reducedMotion: 'reduce' });
	await expect.poll(() => app.locator('.dot').count()).toBe(0);

	await app.getByRole('button', { name: 'Stack shop' }).focus();
	await page.keyboard.press('Enter');
	await app.locator('[data-box=shop]').waitFor();
	await page.keyboard.press('Enter');
	await app.locator('[data-box=shop_db]').waitFor();

	await page.locator('#lesson h1').focus();
	await page.keyboard.press('Alt+x');
	await expect
		.poll(() => page.locator('.focus .text-view').textContent())
		.toContain('From shop_blog to shop_db: Login refused');
});

it('the App and Ingress diagrams keep counting while all requests succeed', async () => {
	const page = await site.open('#/lesson/first-swarm/scale', { reducedMotion: 'reduce' });
	await page.evaluate(() => window.swarmlab.run('visitors 8080'));
	const counted = async (): Promise<number> =>
		Number(/(\d+) requests/.exec((await page.locator('#diagram [role=tabpanel]').textContent())!)?.[1] ?? 0);
	for (const name of ['app', 'ingress'] as const) {
		await chooseDiagram(page, name);
		await page.waitForSelector(`.focus .${name}`);
		await expect.poll(counted, { message: name }).toBeGreaterThan(0);
		const first = await counted();
		await expect.poll(counted, { message: name }).toBeGreaterThan(first + 2);
	}
});
