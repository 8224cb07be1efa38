// Tests that links, files and storage from commit 9d972808 still open with the same meaning.
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BrowserContextOptions, Page } from 'playwright';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { classTexts } from '../../../src/languages/en/class.ts';
import { startClass } from '../../cli/class/running.ts';
import { spawnSwarmlab } from '../../cli/swarmlab.ts';
import { serveStatic } from '../../support/static-site.ts';
import { rowsLike } from '../../stored/fixtures-0.3.0.ts';
import { EXPECTED, fixture, LINKS, readFixture } from '../../stored/fixtures-9d972808.ts';
import { textOf, useSite } from '../support/site.ts';
import { WAIT_TIMEOUT_MS, waitForPage } from '../support/waits.ts';

const site = useSite().withoutMotion();
const folder = mkdtempSync(join(tmpdir(), 'swarmlab-promises-'));
afterAll(() => rmSync(folder, { recursive: true }));

const { figure, firewall } = EXPECTED.worlds;

/** Opens any address, without waiting for a cluster. */
async function visit(address: string, options: BrowserContextOptions = {}): Promise<Page> {
	const context = await site.browser.newContext({ locale: 'en-US', reducedMotion: 'reduce', ...options });
	context.setDefaultTimeout(WAIT_TIMEOUT_MS);
	const page = await context.newPage();
	await page.goto(address);
	return page;
}

async function serve(name: string): Promise<string> {
	const served = await serveStatic(join(folder, name));
	onTestFinished(() => served.close());
	return served.origin;
}

async function expectWorld(page: Page, { probes }: { probes: string[][] }): Promise<void> {
	for (const [node = '', line = '', expected] of probes) {
		const { stdout } = await page.evaluate(({ line, node }) => window.swarmlab.run(line, { node }), { line, node });
		expect(stdout.trim(), line).toBe(expected);
	}
}

it("a post's figures play, and send the same events", async () => {
	mkdirSync(join(folder, 'host'));
	const post = readFixture('host/post.html').replace('https://swarmlab.example', site.origin);
	writeFileSync(join(folder, 'host/index.html'), post);
	const page = await visit(await serve('host'), { viewport: { width: 1024, height: 2400 } });
	await page.evaluate("document.querySelector('#quorum').ready");
	await page.locator('#quorum iframe').contentFrame().getByRole('slider').first().press('End');
	await expect
		.poll(() => page.evaluate('Object.keys(heard.quorum ?? {}).sort()'))
		.toEqual(['ready', 'resize', 'result']);
	await expect.poll(() => page.evaluate('heard.mistake?.error?.message')).toContain('view');

	const own = page.locator('#own iframe').contentFrame();
	const result = (): Promise<unknown> => page.evaluate('heard.own?.result');
	await expect.poll(result).toMatchObject(EXPECTED.ownFigure.start);
	await own.getByRole('slider', { name: 'Workers' }).press('End');
	await expect.poll(result).toMatchObject(EXPECTED.ownFigure.slid);
	await own.getByRole('button', { name: 'Cut the power' }).click();
	await expect.poll(result).toMatchObject(EXPECTED.ownFigure.pressed);
});

it.each(Object.values(LINKS.languages))('the anchors and figures in *%s are there without scripts', async (ending) => {
	const page = await visit(`${site.origin}/${LINKS.essay}${ending}`, { javaScriptEnabled: false });
	const ids = await page.locator('[id]').evaluateAll((all) => all.map(({ id }) => id));
	expect(ids).toEqual(expect.arrayContaining([...LINKS.parts, ...LINKS.figures.map((id) => `figure-${id}`)]));
	for (const id of LINKS.figures) {
		await page.goto(`${site.origin}/embed/figures/${id}${ending}`);
		expect(await page.locator('[data-still]:visible').first().textContent(), id).toMatch(/\w/);
	}
});

it("a post can use the addresses of a lesson's machines", async () => {
	mkdirSync(join(folder, 'addresses'));
	const post = `<script src="${site.origin}/embed.js"></script><swarm-lab lesson="first-swarm"></swarm-lab>`;
	writeFileSync(join(folder, 'addresses/index.html'), post);
	const page = await visit(await serve('addresses'));
	const run = (node: string, line: string): Promise<string> =>
		page
			.locator('swarm-lab')
			.evaluate(
				async (lab: HTMLElement & Pick<Window['swarmlab'], 'run'>, call) =>
					(await lab.run(call.line, { node: call.node })).stdout,
				{ node, line }
			);
	const [, token] = /--token (\S+) 192\.168\.1\.1:2377/.exec(
		await run('mgr1', 'docker swarm init --advertise-addr 192.168.1.1')
	)!;
	expect(await run('wrk2', `docker swarm join --token ${token!} 192.168.1.1:2377`)).toContain('joined a swarm');
});

it('a link from "Open with a terminal" has the figure as it was set', async () => {
	await expectWorld(await site.open(LINKS.sessions.figure), figure);
});

it("a session link has its step, the laptop and the firewall's rules", async () => {
	const page = await site.open(LINKS.sessions.firewall);
	await expectWorld(page, firewall);
	expect(page.url()).toContain(`#/lesson/${firewall.at}`);
});

it("the browser's storage restores the step, the laptop, the firewall's rules, and the progress and answers", async () => {
	const stored = JSON.parse(readFixture('storage/firewall.json')) as { localStorage: Record<string, string> };
	const localStorage = Object.entries(stored.localStorage).map(([name, value]) => ({ name, value }));
	const page = await site.open('#/lesson/live-firewall', {
		storageState: { cookies: [], origins: [{ origin: site.origin, localStorage }] }
	});
	await expectWorld(page, firewall);
	expect(page.url()).toContain(`#/lesson/${firewall.at}`);
	expect(JSON.stringify(await page.evaluate(() => window.swarmlab.recording()))).toContain(firewall.typed);
	const progress = await page.evaluate(() => window.localStorage.getItem('swarmlab.progress.live-firewall'));
	expect(JSON.parse(progress!)).toMatchObject(EXPECTED.progress['live-firewall']);
});

it("a live class's file keeps its secret address, the student number and the hand-in", async () => {
	const file = 'class/swarmlab-class.jsonl';
	cpSync(fixture('class'), join(folder, 'class'), { recursive: true });
	const server = await startClass('--file', join(folder, file), 'lessons/first-swarm');
	onTestFinished(() => server.stop());
	expect(JSON.parse(readFixture(file).split('\n')[0]!)).toMatchObject({ secret: server.secret });
	const page = await visit(server.teacher, { serviceWorkers: 'block' });
	const save = page.getByRole('button', { name: classTexts.saveCsv, exact: true });
	const table = async (): Promise<object> => {
		const [download] = await Promise.all([page.waitForEvent('download'), save.click()]);
		return rowsLike(EXPECTED.liveClass, await textOf(download));
	};
	await expect.poll(table, { interval: 1000 }).toEqual(EXPECTED.liveClass);
});

it("a site shows a text-only translation with the original's commands", async () => {
	expect(spawnSwarmlab(['site', fixture('lessons'), '--out', join(folder, 'site')])).toMatchObject({ status: 0 });
	const page = await visit(`${await serve('site')}/#/lesson/spare-copy`, { locale: 'zh-CN', serviceWorkers: 'block' });
	await waitForPage(page);
	for (const text of EXPECTED.lesson.says)
		await expect.poll(() => page.locator('#lesson').textContent()).toContain(text);
});
