import { readFileSync } from 'node:fs';
import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import { drillPage as t } from '../../../src/languages/en/drill-page.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { drillPage as zh } from '../../../src/languages/zh-CN/drill-page.ts';
import { axe, enterTerminal, prompted, shows, startSandbox, typeLine, useSite } from '../support/site.ts';

const site = useSite().withoutMotion();
const stack = (name: string): string => readFileSync(`test/support/data/drill/${name}`, 'utf8');

async function choose(page: Page, button: string, files: Record<string, string>): Promise<void> {
	const choosing = page.waitForEvent('filechooser');
	await page.getByRole('button', { name: button }).click();
	await (
		await choosing
	).setFiles(
		Object.entries(files).map(([name, text]) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) }))
	);
}

const ended = (page: Page): Promise<void> => page.locator('main[data-state=done]').waitFor();
const edited = async (page: Page): Promise<string> => (await page.locator('.cm-line').allTextContents()).join('\n');

it('drills an opened file, points to the line and the lesson, and plays a run', async () => {
	const page = await site.open('#/');
	await page.locator('header [data-menu]').click();
	await page.getByRole('button', { name: en.top.drill }).click();
	const choosing = page.waitForEvent('filechooser');
	await page.getByRole('button', { name: t.open }).click();
	const windows = Buffer.from(`\ufeff${stack('data-left-behind.yaml').replaceAll('\n', '\r\n')}`, 'utf16le');
	await (await choosing).setFiles({ name: 'db.yml', mimeType: 'text/yaml', buffer: windows });
	await page.locator('.cm-line', { hasText: 'mariadb:11' }).waitFor();
	await page.getByRole('button', { name: t.run }).click();
	await ended(page);
	expect(await page.locator('h1').textContent()).toBe(
		t.found(t.counts(1, await page.locator('[data-level=warning]').count()))
	);
	await page.locator('[data-box=db]', { hasText: t.kinds['data-left-behind'] }).waitFor();
	expect(await page.locator('[data-test]').count()).toBe(0);
	await page.getByText(t.tests).press('Enter');
	await expect.poll(() => page.locator('[data-test]').count()).toBe(5);
	expect(await axe(page)).toEqual([]);

	const row = page.locator('[data-kind=data-left-behind]');
	expect(await row.locator('mark').textContent()).toContain('data:/var/lib/mysql');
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

it("begins with the sandbox's stack, but never overwrites the user's own", async () => {
	const page = await site.open('#/sandbox');
	await startSandbox(page, 1, 0);
	const file = (tag: string): string => `services: {web: {image: nginx:${tag}, env_file: web.env}}\n`;
	async function drillAfter(tag: string): Promise<void> {
		const line = `echo A=1 > web.env; printf '${file(tag)}' > shop.yaml; docker stack deploy -d -c shop.yaml shop`;
		await page.evaluate((command) => window.swarmlab.run(command), line);
		await page.locator('header [data-menu]').click();
		await page.getByRole('button', { name: en.top.drill }).click();
	}
	for (const tag of ['1.27', '1.28']) {
		await drillAfter(tag);
		await expect.poll(() => edited(page)).toBe(file(tag));
		await page.getByRole('button', { name: t.remove('web.env') }).waitFor();
		await site.picture(page, 'drill-from-sandbox');
		if (tag === '1.28') await page.locator('.cm-content').fill('# mine');
		await page.goBack();
		await prompted(page, 'mgr1');
	}
	await drillAfter('alpine');
	const replace = page.getByRole('button', { name: t.useStack });
	await replace.waitFor();
	await site.picture(page, 'drill-own-stack');
	expect(await edited(page)).toBe('# mine');
	await replace.click();
	await expect.poll(() => edited(page)).toBe(file('alpine'));
	await page.locator('.cm-content').press('Control+z');
	await expect.poll(() => edited(page)).toBe('# mine');
});

it('applies and reverts tested patches, and keeps later edits', async () => {
	const page = await site.open('#/drill');
	const service = (name: string, port: number): string =>
		`  ${name}:\n    image: nginx:1.28-alpine\n    ports: ["${port}:80"]\n`;
	const text = `x-swarmlab:\n  accept: {single-point-of-failure: It is a demo}\nservices:\n${service('a', 80)}${service('b', 81)}`;
	await choose(page, t.open, { 'compose.yaml': text });
	await expect.poll(() => edited(page)).toBe(text);
	await page.getByRole('button', { name: t.run }).click();
	await page.locator('[data-kind]').first().waitFor();
	await ended(page);
	const [a, b] = [page.locator('[data-patch=a]'), page.locator('[data-patch=b]')];
	expect(await a.textContent()).toMatch(/With this change, .*start-first/s);
	await expect.poll(() => page.locator('[data-picture=rollout] [data-mark^=visitors]').count()).toBe(2);
	const after = page.getByRole('figure', { name: t.after });
	await after.getByRole('button', { name: en.diagram.asText }).click();
	await after.getByRole('table').first().waitFor();
	expect(await page.locator('[data-kind=single-point-of-failure]').count()).toBe(0);
	await page.getByText(t.accepted).click();
	await page.getByText(`${t.reason} It is a demo`).first().waitFor();
	expect(await axe(page)).toEqual([]);

	await page.getByRole('button', { name: t.applyAll }).press('Enter');
	await expect.poll(() => edited(page)).toMatch(/start-first.*start-first/s);
	await page.getByRole('textbox', { name: t.stackFile }).press('ControlOrMeta+z');
	await expect.poll(() => edited(page)).toBe(text);
	await page.keyboard.press('ControlOrMeta+End');
	await page.keyboard.insertText('    init: true');
	await b.getByText(t.editedSince).waitFor();
	await a.getByRole('button', { name: t.apply }).press('Enter');
	await expect.poll(() => edited(page)).toMatch(/start-first.* {2}b:.*init: true$/s);
	await a.getByRole('button', { name: t.undo }).press('Enter');
	await expect.poll(() => edited(page)).toBe(`${text}    init: true`);
});

it('shows a warning once for all affected services, and names the hint that allows its patch', async () => {
	const page = await site.open('#/drill');
	const text = 'services:\n  a: {image: example.com/a}\n  b: {image: example.com/b}\n';
	await choose(page, t.open, { 'compose.yaml': text });
	await expect.poll(() => edited(page)).toBe(text);
	await page.getByRole('button', { name: t.run }).click();
	await ended(page);
	const stayed = page.locator('[data-kind=bad-release-stays]');
	expect(await stayed.textContent()).toMatch(/Suggestion:.*rollback: true/s);
	await stayed.getByText(t.sameWarning(['b'])).press('Enter');
	await expect.poll(() => stayed.count()).toBe(2);
	expect(await axe(page)).toEqual([]);
});

it('asks which service each Dockerfile belongs to', async () => {
	const page = await site.open('#/drill');
	const text =
		'services:\n  a: {image: example.com/a, build: ./a}\n  b: {image: example.com/b, build: b, deploy: {replicas: 0}}\n';
	await choose(page, t.open, { 'compose.yaml': text, Dockerfile: 'FROM alpine\nEXPOSE 4001\n' });
	await expect.poll(() => edited(page)).toBe(text);
	await page.getByRole('button', { name: t.run }).click();
	await ended(page);
	await choose(page, t.add('a/Dockerfile'), { Dockerfile: 'FROM alpine\nEXPOSE 4002\n' });
	await page.getByRole('button', { name: t.remove('a/Dockerfile') }).waitFor();
	await page.getByRole('button', { name: t.again }).press('Enter');
	await ended(page);
	const assumed = page.locator('[data-fold=assumed]');
	await assumed.locator('summary').press('Enter');
	await assumed.getByText('4002').waitFor();
	expect(await assumed.textContent()).not.toContain('4001');
});

it('hides a password from .env, and replaces it when its run is shared, also after a reload', async () => {
	const page = await site.open('#/drill');
	await choose(page, t.open, {
		'compose.yaml': 'services:\n  a: {image: alpine, command: ["login ${WORD}"]}\n',
		'.env': 'WORD=hunter2\n'
	});
	await page.locator('.cm-line', { hasText: 'alpine' }).waitFor();
	await page.getByRole('button', { name: t.run }).click();
	await page.locator('[data-box=a]').waitFor();
	const row = page.locator('[data-kind=never-starts]');
	expect(await row.textContent()).toContain('login ${WORD}');
	expect(await page.content()).not.toContain('hunter2');

	await row.getByRole('button', { name: t.watch }).click();
	await page.waitForURL(/#\/sandbox\/run\//);
	const replaces = async (): Promise<void> => {
		await prompted(page, 'mgr1');
		await page.getByRole('button', { name: en.top.share, exact: true }).click();
		await page.locator('.share summary').click();
		expect(await page.getByRole('checkbox', { name: 'hunter2' }).isChecked()).toBe(false);
	};
	await replaces();
	expect(await axe(page)).toEqual([]);
	await page.reload();
	await replaces();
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
	await page.getByText(t.tests).press('Enter');
	await page.locator('[data-test^="deploy"]').waitFor();
	expect(await page.getByRole('progressbar').getAttribute('max')).toBe('47');
	await page.getByRole('button', { name: t.stop, exact: true }).click();
	await page.getByRole('heading', { name: t.stopped }).waitFor();
	await expect.poll(() => page.workers().length).toBeLessThanOrEqual(1);
	expect(await page.locator('[data-test]').count()).toBeLessThan(47);
});

it("fits a phone in Chinese, and treats the file's content as plain text", async () => {
	const page = await site.open('#/drill', { locale: 'zh-CN', viewport: { width: 320, height: 700 } });
	await page.getByRole('textbox', { name: zh.stackFile }).click();
	await page.keyboard.insertText('services:\n  a:\n    image: nginx\n    <img src=x>: 1\n');
	await page.getByRole('button', { name: zh.run }).click();
	const found = page.locator('[data-kind=invalid-file]');
	await found.waitFor();
	expect(await found.textContent()).toMatch(/Docker 不接受这个文件。.*第 4 行.*<img src=x>/s);
	expect(await page.locator('main').evaluate((main) => main.scrollWidth - main.clientWidth)).toBe(0);
	expect(await axe(page)).toEqual([]);
});

it("runs in a lesson's terminal, whose report patches the machine's file", async () => {
	const page = await site.open('#/lesson/ship-drill');
	await prompted(page, 'mgr1');
	await enterTerminal(page, 'mgr1');
	await typeLine(page, 'swarmlab drill compose.yaml');
	await shows(page, 'mgr1', /ran 8 tests and found 3 errors/);
	await page.getByRole('button', { name: t.openReport }).press('Enter');
	const report = page.getByRole('dialog');
	await report.getByText(t.ran(8, 1, 2)).waitFor();
	expect(await report.locator('[data-level=error]').count()).toBe(3);
	expect(await report.locator('[data-kind]').first().textContent()).toMatch(/^Fix this first:.*data-left-behind/s);
	await report.locator('[data-box=redis]').waitFor();
	expect(await axe(page)).toEqual([]);
	await report.getByRole('button', { name: t.apply }).press('Enter');
	await report.getByText(t.applied).waitFor();
	await report.getByRole('button', { name: t.line(15) }).press('Enter');
	await page.locator('.cm-line.marked', { hasText: 'votes:/data' }).waitFor();

	await page.getByRole('button', { name: t.openReport }).press('Enter');
	await report.locator('[data-kind=data-left-behind] .watch').press('Enter');
	await page.waitForURL(/#\/sandbox\/run\//);
	await page.getByRole('button', { name: t.backToSwarm }).click();
	await page.waitForURL(/#\/lesson\/ship-drill/);
	await enterTerminal(page, 'mgr1');
	await typeLine(page, 'echo "$(grep -c start-first compose.yaml) patched"');
	await shows(page, 'mgr1', '1 patched');
});
