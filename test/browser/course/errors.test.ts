import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import { changesNothing } from '../../../src/core/lesson/script/command-effects.ts';
import { errors as words } from '../../../src/languages/en/errors.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { axe, enterTerminal, shows, typeLine, useSite } from '../support/site.ts';
import { waitForPage } from '../support/waits.ts';

const site = useSite().withoutMotion();

/** Returns the text that a reader gets by opening everything in an element, and selecting all of it. */
const selectAll = (page: Page, selector: string): Promise<string> =>
	page.evaluate((root) => {
		for (const details of document.querySelectorAll<HTMLDetailsElement>(`${root} details`)) details.open = true;
		getSelection()!.selectAllChildren(document.querySelector(root)!);
		const text = getSelection()!.toString();
		getSelection()!.removeAllRanges();
		return text;
	}, selector);

it('finds a pasted error and opens a cluster that has it, where the fix works and other errors link to their help', async () => {
	const page = await site.open('#/');
	await page.locator('header [data-menu]').click();
	// The menu's link opens a new tab, so follow it in this one.
	const address = await page
		.getByRole('link', { name: en.top.errors })
		.evaluate((link: HTMLAnchorElement) => link.href);
	await page.goto(address);
	await page.waitForURL(/errors\.html$/);
	await page.getByLabel(words.field).fill('segmentation fault');
	await page.locator('[data-result=none]').waitFor();
	await page.getByLabel(words.field).fill(`Creating service a_b\nport '443' is already in use by service 'x_y' (k3j)`);
	await page.locator('#matches a').first().click();
	await page.locator('#port-in-use:target').getByRole('link', { name: words.see }).click();
	await page.locator('#lesson .command').first().waitFor();
	await shows(page, 'mgr1', "port '80' is already in use");
	await page.reload();
	await waitForPage(page);
	await page.locator('#lesson .command').first().waitFor();
	await shows(page, 'mgr1', "port '80' is already in use");
	const copied = await selectAll(page, '#lesson');
	expect(copied).toContain('docker service ls --filter');
	expect(copied).not.toMatch(/docker service (?:update -d|create -d --name old)/);
	for (const card of await page.locator('#lesson .command').all()) {
		await card.locator('button.body').click();
		await card.and(page.locator('.typed')).waitFor();
		await page.keyboard.press('Enter');
		await card.locator('.check').waitFor();
	}
	expect(await page.evaluate(() => Object.keys(localStorage).filter((key) => key.includes('progress')))).toEqual([]);

	await enterTerminal(page, 'mgr1');
	await typeLine(page, 'docker swarm init');
	const offer = page.getByRole('link', { name: words.offer });
	expect(await offer.getAttribute('href')).toBe('errors.html#already-in-a-swarm');
	expect(await axe(page)).toEqual([]);
	// In a full terminal, the help link sits below the prompt, so that it covers no output.
	await typeLine(page, 'seq 99; docker swarm init');
	await shows(page, 'mgr1', /99[^]*already part[^]*\$ *$/);
	const gap = async (): Promise<number> => {
		const [rows, link] = [await page.locator('.xterm-screen:visible').boundingBox(), await offer.boundingBox()];
		return link!.y - (rows!.y + rows!.height);
	};
	await expect.poll(gap).toBeGreaterThanOrEqual(-1);
	await typeLine(page, 'docker node ls');
	await offer.waitFor({ state: 'detached' });

	await page.getByRole('button', { name: en.search.title }).click();
	await page.getByLabel(en.search.field).fill('context deadline exceeded');
	await expect
		.poll(() => page.locator('dialog [data-stop]').first().getAttribute('href'))
		.toBe('errors.html#deadline-exceeded');
	await page.getByLabel(en.search.field).fill('error: the service has caught fire');
	await page.locator('dialog .results').getByText(words.notFound).waitFor();
});

it("applies a fix's change to the example's file", async () => {
	const page = await site.open('#/session/error/value-type');
	await page.locator('#lesson .file-card button.head').click();
	await page.locator('#lesson .file-card .done').waitFor();
	const deploy = page.locator('#lesson .command').last();
	await deploy.locator('button.body').click();
	await deploy.and(page.locator('.typed')).waitFor();
	await page.keyboard.press('Enter');
	await shows(page, 'mgr1', 'Creating service shop_web');
});

it('can be read on a phone without JavaScript', async () => {
	const page = await site.browser.newPage({ javaScriptEnabled: false, viewport: { width: 390, height: 800 } });
	await page.goto(`${site.origin}/errors.zh-CN.html#no-leader`);
	expect(await page.locator('article:target').innerText()).toMatch(
		/does not have a leader[^]*常见原因[^]*systemctl start docker/
	);
	expect(await page.locator('#compose-version').innerText()).toMatch(
		/修改前\s+version: "2.4"\s+修改后\s+version: "3.8"\s+然后再试一次/
	);
	expect(await page.locator('#compose-version').innerText()).toMatch(/注意[^]*docker compose ls[^]*示例是怎么修好的/);
	const copied = await selectAll(page, 'main');
	const commands = [...copied.matchAll(/^(?:\w+\$ )?((?:docker|systemctl|echo|ufw|mkdir) [ -~]*)$/gm)].map(
		([, line]) => line!
	);
	expect(commands.length).toBeGreaterThan(50);
	expect(commands.filter((line) => !changesNothing(line))).toEqual([]);
	expect(copied).not.toContain('docker swarm leave、');
	expect(await page.locator('main').textContent()).not.toMatch(/\$ docker swarm leave|\btar -x|\brm -r|\bmv /);
	expect(await page.locator('textarea').isVisible()).toBe(false);
	expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
});
