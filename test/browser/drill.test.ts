import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { drillPage as t } from '../../src/languages/en/drill-page.ts';
import { page as en } from '../../src/languages/en/page.ts';
import { drillPage as zh } from '../../src/languages/zh-CN/drill-page.ts';
import { axe, enterTerminal, prompted, shows, typeLine, useSite } from './site.ts';

const site = useSite();
const stack = (name: string): string => readFileSync(`test/testdata/drill/${name}`, 'utf8');

it('drills an opened file, points to the line and the lesson, and plays a run', async () => {
	const page = await site.open('#/');
	await page.getByRole('link', { name: en.top.drill }).click();
	const choosing = page.waitForEvent('filechooser');
	await page.getByRole('button', { name: t.open }).click();
	const windows = Buffer.from(`\ufeff${stack('data-left-behind.yaml').replaceAll('\n', '\r\n')}`, 'utf16le');
	await (await choosing).setFiles({ name: 'db.yml', mimeType: 'text/yaml', buffer: windows });
	await page.locator('.cm-line', { hasText: 'mariadb:11' }).waitFor();
	await page.getByRole('button', { name: t.run }).click();
	await page.getByRole('heading', { name: 'Your stack got through 3 of 5 tests' }).waitFor();
	expect(await axe(page)).toEqual([]);

	const row = page.locator('[data-test="power db"]');
	await row.getByRole('button', { name: t.line(7) }).click();
	expect(await page.locator('.cm-line.marked').textContent()).toContain('data:/var/lib/mysql');
	expect(await row.getByRole('link').getAttribute('href')).toBe('#/lesson/ship-data/pin');

	await row.getByRole('button', { name: t.watch }).click();
	await page.waitForURL(/#\/sandbox\/run\//);
	await page.locator('[data-mark^="task"]').first().waitFor();
	await page.getByRole('button', { name: t.back }).click();
	await row.waitFor();
	await page.reload();
	await page.locator('.cm-line', { hasText: 'mariadb:11' }).waitFor();
});

it('hides a password from .env, and warns before its run is shared, also after a reload', async () => {
	const page = await site.open('#/drill');
	const choosing = page.waitForEvent('filechooser');
	await page.getByRole('button', { name: t.open }).click();
	const files = {
		'compose.yaml': 'services:\n  a: {image: alpine, command: ["login ${WORD}"]}\n',
		'.env': 'WORD=hunter2\n'
	};
	await (
		await choosing
	).setFiles(
		Object.entries(files).map(([name, text]) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) }))
	);
	await page.locator('.cm-line', { hasText: 'alpine' }).waitFor();
	await page.getByRole('button', { name: t.run }).click();
	const row = page.locator('[data-test^="deploy"]');
	expect(await row.textContent()).toContain('login ${WORD}');
	expect(await page.content()).not.toContain('hunter2');

	await row.getByRole('button', { name: t.watch }).click();
	await page.waitForURL(/#\/sandbox\/run\//);
	const warns = async (): Promise<void> => {
		await prompted(page, 'mgr1');
		await page.getByRole('button', { name: en.top.share, exact: true }).click();
		await page.getByRole('alert').getByText(en.share.ownValues('WORD')).waitFor();
	};
	await warns();
	expect(await axe(page)).toEqual([]);
	await page.reload();
	await warns();
});

it('is found by the search, shows its progress, and can be stopped', async () => {
	const page = await site.open('#/sandbox');
	await page.getByRole('link', { name: en.top.drill }).waitFor();
	await page.getByRole('button', { name: en.search.title }).click();
	await page.locator('dialog input').fill('dry run');
	await page.locator('dialog a[href="#/drill"]').press('Enter');
	await page.getByRole('textbox', { name: t.stackFile }).click();
	const more = Array.from({ length: 15 }, (_, i) => `  s${i}: {image: nginx, ports: ["${8000 + i}:80"]}\n`);
	await page.keyboard.insertText(`services:\n${more.join('')}`);
	await page.getByRole('button', { name: t.run }).click();
	await page.locator('[data-test^="deploy"]').waitFor();
	expect(await page.getByRole('progressbar').getAttribute('max')).toBe('47');
	await page.getByRole('button', { name: t.stop, exact: true }).click();
	await page.getByRole('heading', { name: t.stopped }).waitFor();
	await expect.poll(() => page.workers().length).toBeLessThanOrEqual(1);
	expect(await page.locator('[data-test]').count()).toBeLessThan(47);
});

it("fits a phone in Chinese, and keeps what's in the file as text", async () => {
	const page = await site.open('#/drill', { locale: 'zh-CN', viewport: { width: 320, height: 700 } });
	await page.getByRole('textbox', { name: zh.stackFile }).click();
	await page.keyboard.insertText('services:\n  a:\n    image: nginx\n    <img src=x>: 1\n');
	await page.getByRole('button', { name: zh.run }).click();
	const found = page.locator('[data-kind=invalid-file]');
	await found.waitFor();
	expect(await found.textContent()).toMatch(/Docker 不接受这个文件。.*<img src=x>.*第 4 行/s);
	expect(await page.locator('main').evaluate((main) => main.scrollWidth - main.clientWidth)).toBe(0);
	expect(await axe(page)).toEqual([]);
});

it("runs in a lesson's terminal", async () => {
	const page = await site.open('#/lesson/ship-drill');
	await prompted(page, 'mgr1');
	await enterTerminal(page, 'mgr1');
	await typeLine(page, 'swarmlab drill compose.yaml');
	await shows(page, 'mgr1', /Your stack got through \d of 8 tests/);
});
