// Tests naming a sandbox's machines, and adding one.
import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import { page as en } from '../../../src/languages/en/page.ts';
import { sandbox as words } from '../../../src/languages/en/sandbox.ts';
import { share } from '../../../src/languages/en/share.ts';
import { sandbox as chinese } from '../../../src/languages/zh-CN/sandbox.ts';
import { axe, enterTerminal, picture, prompted, screen, shows, typeLine, useSite } from '../support/site.ts';
import { PHONE } from '../support/touch.ts';
import { waitForPage } from '../support/waits.ts';

const site = useSite().withoutMotion();

const nodes = (page: Page, on: string): Promise<string> =>
	page.evaluate(async (node) => (await window.swarmlab.run('docker node ls', { node })).stdout, on);

it('copies three servers, and adds a fourth that survives a reload, a link and an embed', async () => {
	const viewport = { width: 1366, height: 768 };
	const page = await site.open('#/sandbox', { viewport, permissions: ['clipboard-read', 'clipboard-write'] });
	await page.click('#sandbox-settings summary');
	await page.fill('#workers', '0');
	const name = page.getByLabel(words.machines.nameOf(words.machines.manager(1)));
	await name.fill('leader');
	expect(await page.locator('#machine-names').innerText()).toContain(words.machines.problems.reserved('leader'));
	expect(await page.locator('.go .button').isDisabled()).toBe(true);
	await name.fill('srv1');
	await page.getByLabel(words.machines.memoryOf(words.machines.manager(1))).fill('4 GB');
	expect(await page.locator('.preview').textContent()).toContain('srv3');
	await picture(page, 'add-machine-set-up');
	await page.click('.go .button');
	await page.waitForSelector('#add-machine');
	await enterTerminal(page, 'srv1');
	await typeLine(page, 'docker-machine create srv4');
	await shows(page, 'srv1', words.adding.title);

	await page.locator('#add-machine').press('Enter');
	await page.waitForSelector('dialog input:focus');
	expect(await axe(page)).toEqual([]);
	await picture(page, 'add-machine-dialog');
	await page.keyboard.press('Enter');
	await page.waitForSelector('[data-terminal=srv4] textarea:focus', { state: 'attached' });
	await page.waitForSelector('.focus [data-machine=srv4]');
	await picture(page, 'add-machine-added');
	await page.locator('#join-hint .button').click();
	await page.waitForSelector('#join-hint', { state: 'detached' });
	await page.keyboard.press('F2');
	await shows(page, 'srv4', 'docker swarm join');
	await page.keyboard.press('Enter');
	await shows(page, 'srv4', 'This node joined a swarm');

	await page.reload();
	await waitForPage(page);
	await prompted(page, 'srv4');
	expect(await nodes(page, 'srv1')).toContain('srv4');

	await page.getByRole('button', { name: en.top.share }).click();
	const copied = (): Promise<string> => page.evaluate(() => navigator.clipboard.readText());
	await page.getByRole('button', { name: share.copy }).click();
	await expect.poll(copied).toContain('#/session/');
	const link = await copied();
	await page.getByRole('button', { name: share.copyEmbed.copy }).click();
	await expect.poll(copied).toContain('<swarm-lab');
	const code = await copied();
	const other = await site.open(link.slice(link.indexOf('#')));
	await shows(other, 'srv4', 'This node joined a swarm');

	await other.route('**/post.html', (route) =>
		route.fulfill({ contentType: 'text/html', body: code.replace('<swarm-lab', '<swarm-lab loading="visible"') })
	);
	await other.goto(`${site.origin}/post.html`);
	const lab = other.frameLocator('swarm-lab iframe');
	await lab.locator('.focus [data-machine=srv4]').first().waitFor();
	await lab.locator('[role=tab][data-machine=srv1]').click();
	await lab.locator('[data-terminal=srv1]', { hasText: 'machines already exist' }).waitFor();
	expect(await lab.locator('#add-machine').count()).toBe(0);
});

it('warns on a phone that an earlier command would find the machine', async () => {
	const options = { ...PHONE, viewport: { width: 390, height: 664 }, locale: 'zh-CN', colorScheme: 'dark' } as const;
	const page = await site.open('#/sandbox', options);
	await page.tap('#sandbox-settings summary');
	await page.locator('#machine-names').scrollIntoViewIfNeeded();
	await picture(page, 'add-machine-phone-set-up');
	await page.tap('.go .button');
	await page.waitForSelector('.enlarge');
	await page.evaluate(() => window.swarmlab.type('ssh wrk3\r', { node: 'mgr1' }));
	await shows(page, 'mgr1', 'resolve');
	await page.tap('.enlarge');
	await page.waitForSelector('#add-machine');
	await picture(page, 'add-machine-phone');
	await page.tap('#add-machine');
	await page.tap('dialog .primary');
	await expect.poll(() => page.locator('dialog code').textContent()).toBe('ssh wrk3');
	expect(await page.locator('dialog .primary').textContent()).toBe(chinese.adding.anyway);
	await picture(page, 'add-machine-phone-dialog');
	await page.getByLabel(chinese.machines.name).fill('Spare.example.com');
	await page.tap('dialog .primary');
	await page.waitForSelector('#join-hint');
	expect(await screen(page, 'mgr1')).toContain('resolve');
	const row = page.locator('.focus [data-machine="Spare.example.com"]').first();
	const view = (await page.locator('.focus').boundingBox())!;
	await expect.poll(async () => (await row.boundingBox())?.y).toBeLessThan(view.y + view.height - 10);
	await picture(page, 'add-machine-phone-added');
	await page.tap('#join-hint .button');
	await page.waitForSelector('#join-hint', { state: 'detached' });
});
