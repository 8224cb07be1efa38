// Tests a site built from an author's own lessons, served from a subfolder.
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { incident } from '../../../src/languages/en/incident.ts';
import { stepFiles } from '../../../src/languages/en/step-files.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { swarmlab } from '../../cli/swarmlab.ts';
import { openLesson, press, runLine, says } from '../class/room.ts';
import { expectWorld } from '../saved-work/expect-world.ts';
import { prompted, useSite } from '../support/site.ts';
import { waitForSession } from '../support/waits.ts';

const root = mkdtempSync(join(tmpdir(), 'swarmlab-own-'));
afterAll(() => rmSync(root, { recursive: true }));

const lesson = (title: string, text: string): string => `---
format: 1
title: ${title}
summary: What it's about.
source: https://example.org/
cluster: { managers: 1, workers: 1 }
---

## ${title} {#begin}

${text}

\`\`\`console
mgr1$ docker service create --detach --name shop nginx
\`\`\`

\`\`\`check
goal: The shop is open
that: has(services.shop) && services.shop.running == 1
\`\`\`
`;

/** Lessons that were written for earlier versions, and use keys that only the page can show. */
const STORED = [
	'0.2.0/lessons/stack-secret',
	...['first-core', 'incident-site-gone'].map((id) => `1.14.0/lessons/${id}`),
	...['stays-true', 'side-trip', 'kept-browser', 'plain-browser'].map((id) => `1.21.0/lessons/${id}`)
];

const site = useSite(async () => {
	const lessons = join(root, 'lessons');
	for (const id of ['shop', 'tavern']) mkdirSync(join(lessons, id), { recursive: true });
	writeFileSync(join(lessons, 'shop/en.md'), lesson('Open a shop', 'A zebra keeps it: ![A small icon](icon.png)'));
	cpSync('public/favicon-32.png', join(lessons, 'shop/icon.png'));
	writeFileSync(join(lessons, 'tavern/zh-CN.md'), lesson('开一家酒馆', '还没有英文版。'));
	cpSync('test/support/data/lessons/with-files', join(lessons, 'with-files'), { recursive: true });
	for (const path of STORED) cpSync(`test/stored/${path}`, join(lessons, basename(path)), { recursive: true });
	const { code, stderr } = await swarmlab('site', lessons, '--out', join(root, 'public/deep/down'));
	expect(stderr).toBe('');
	expect(code).toBe(0);
	return join(root, 'public');
}).withoutMotion();

it("requests a lesson's data before any script or style has arrived", async () => {
	const page = await site.browser.newPage({ locale: 'en-US' });
	await page.route('**/assets/**', () => {});
	const data = page.waitForRequest('**/lessons/**');
	await page.goto(`${site.origin}/deep/down/index.html#/lesson/shop`, { waitUntil: 'commit' });
	expect(new URL((await data).url()).pathname).toMatch(/^\/deep\/down\/lessons\/shop\/en-\w+\.json$/);
});

it("applies a step's file edit, unless it conflicts with the learner's own edits", async () => {
	const page = await site.open('deep/down/index.html#/lesson/with-files/scale');
	await prompted(page, 'mgr1');
	const run = (line: string): Promise<string> =>
		page.evaluate((command) => window.swarmlab.run(command).then(({ stdout }) => stdout), line);
	const card = page.locator('.file-card');
	const own = await run("sed -i 's/replicas: 2/replicas: 7/; s/^ */&&/' compose.yaml; cat compose.yaml");
	expect(await card.locator('del').ariaSnapshot()).toContain(stepFiles.removed);
	expect((await card.locator('del').textContent())?.trim()).toBe('replicas: 2');
	const head = card.getByRole('button', { name: 'compose.yaml' });
	await head.click();
	await expect.poll(() => card.innerText()).toContain(stepFiles.misfit.differs('compose.yaml'));
	expect(await run('cat compose.yaml')).toBe(own);

	await run("sed -i 's/replicas: 7/replicas: 2/' compose.yaml");
	await head.click();
	await expect.poll(() => head.innerText()).toContain(stepFiles.applied);
	await expect.poll(() => page.locator('#editor .cm-content').innerText()).toMatch(/\n {12}replicas: 3/);
	await expect.poll(() => page.locator('.goals').innerText()).toContain("you haven't deployed it yet");
	await site.picture(page, 'own-lesson-file');

	// Skipping a step applies the file edits that the learner hasn't made.
	for (const step of ['second', 'one']) {
		await page.locator('#lesson .stuck').click();
		await page.getByRole('menuitem').last().click();
		await page.waitForURL(`**/${step}`);
	}
	expect(await run("cat extra/ports.yaml; docker service ls --format '{{.Ports}}'")).toMatch(/6379:6379[^]*6379->6379/);

	// The editor stays open in steps that edit a file, and closes in the first step, which doesn't.
	await page.locator('#editor').waitFor();
	for (const step of ['second', 'scale', 'deploy']) {
		await page.locator('#lesson .back').click();
		await page.waitForURL(`**/${step}`);
	}
	await page.locator('#editor').waitFor({ state: 'hidden' });
});

it('has a start page, contents, a search, and a page for each lesson with its pictures, also under a path', async () => {
	const page = await site.open('deep/down/index.html#/');
	await page.getByRole('link', { name: en.home.begin }).waitFor();
	expect(await page.locator('.ways-in').innerText()).not.toContain(en.home.articles);
	await site.picture(page, 'own-home');
	await page.getByRole('button', { name: en.search.title }).click();
	await page.keyboard.type('zebra');
	await page.locator('dialog a', { hasText: 'Open a shop' }).first().click();
	await expect.poll(() => page.locator('#lesson h1').textContent()).toBe('Open a shop');
	const picture = page.getByRole('img', { name: 'A small icon' });
	await expect.poll(() => picture.evaluate((image: HTMLImageElement) => image.naturalWidth)).toBe(32);
	await waitForSession(page);
	await runLine(page, 'docker service create --name shop nginx');
	await expect.poll(() => page.locator('.goals li').textContent()).toContain('reached');
	await site.picture(page, 'own-lesson');
	await page.goto(`${site.origin}/deep/down/tavern.html`);
	await expect.poll(() => page.locator('#lesson h1').textContent()).toBe('开一家酒馆');
	await page.evaluate(() => void (location.hash = '#/contents'));
	await page.getByRole('heading', { name: 'Lessons' }).waitFor();
	expect(await page.locator('a[href^="#/lesson/"]').count()).toBeGreaterThanOrEqual(2);
});

it('obeys the keys `was`, `always`, `show="controls"`, `browser` and `staged`', async () => {
	const page = await site.open('deep/down/index.html#/lesson/stack-secret/peek');
	const open = (path: string): Promise<void> => openLesson(page, path);
	await says(page, '#lesson h1', 'Read the secret');

	await open('stays-true/keep');
	await says(page, '#lesson', 'Promise Sierra');
	await runLine(page, 'docker service rm web');
	await says(page, '#lesson', 'Note Bravo');

	const [next, scale] = [page.locator('#lesson footer .next.primary'), page.locator('[data-control^=scale]')];
	await open('side-trip/create');
	await runLine(page, 'docker service create --name web nginx');
	await next.click();
	await page.waitForURL(/with-controls$/);
	await scale.first().waitFor();
	await runLine(page, 'docker service scale -d web=2');
	await next.click();
	await page.waitForURL(/without-controls$/);
	await expect.poll(() => scale.count()).toBe(0);

	for (const [id, counts] of [
		['kept-browser', '2'],
		['plain-browser', '1\n1']
	] as const) {
		await open(`${id}/reload`);
		await page.getByRole('tab', { name: 'Browser' }).click();
		const address = page.locator('input[inputmode=url]');
		const requests = "docker service logs web 2>&1 | grep -F 'GET /?one' | cut -d. -f2";
		for (const loads of ['1', '2']) {
			await address.fill('mgr1:8080/?one');
			await address.press('Enter');
			await expectWorld(page, [['mgr1', `${requests} | wc -l`, loads]]);
		}
		await expectWorld(page, [['mgr1', `${requests} | sort | uniq -c | awk '{print $1}'`, counts]]);
	}

	await open('incident-site-gone');
	await press(page, en.step.stuck.title);
	await page.getByRole('menuitem', { name: incident.giveUp }).click();
	await says(page, '#lesson', 'The only worker took no tasks');
	expect(await page.locator('#lesson').textContent()).not.toContain('staged=sierra');
});
