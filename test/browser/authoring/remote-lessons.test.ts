// Tests lessons that are loaded from another site with `#/from/https://…`.
import { createReadStream } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { pipeline } from 'node:stream';
import { createGzip } from 'node:zlib';
import type { BrowserContextOptions, Page } from 'playwright';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { elsewhere as en } from '../../../src/languages/en/elsewhere.ts';
import { elsewhere as zhCN } from '../../../src/languages/zh-CN/elsewhere.ts';
import { useSite } from '../support/site.ts';
import { WAIT_TIMEOUT_MS } from '../support/waits.ts';

const site = useSite().withoutMotion();

const lesson = (title: string): string => `---
format: 1
title: ${title}
summary: It tries to do more than lessons may.
source: https://example.org/
cluster: { managers: 1, workers: 0 }
---

<script>window.harm = 1</script> <img src="x" onerror="window.harm = 2"> ![A picture](https://example.org/picture.png)
[Press](javascript:window.harm=3)

## ${title} <b onclick="window.harm = 4">now</b> {#begin}

\`\`\`console
mgr1$ docker service create --detach --name far nginx
\`\`\`

\`\`\`check
goal: It runs <img src="x" onerror="window.harm = 5">
that: has(services.far) && services.far.running == 1
\`\`\`
`;
const DRAWING = `<svg xmlns="http://www.w3.org/2000/svg" width="40" height="30" onload="parent.harm = 6">
	<script>parent.harm = 7</script><rect width="40" height="30"/></svg>`;
const FILES: Readonly<Record<string, string>> = {
	'/far/en.md': lesson('From far away'),
	'/words/en.md': lesson('Words').replace('== 1\n', '== 1\nelse: [{ advice: missing, service: far }]\n'),
	'/words/zh-CN.md':
		'---\noriginal: en.md\ntitle: 只有文字\nsummary: 译文\n---\n引言\n## 开始 {#begin}\n```check\ngoal: 正在运行\n```\n',
	'/advice.yaml': 'missing:\n  en: No {service}.\n  zh-CN: 还没有 {service}。\n',
	'/page/en.md': '<!doctype html><title>Log in</title>',
	'/drawn/en.md': lesson('Drawn').replace('<script>', '![A box](images/box.svg) ![A gap](gone.png) <script>'),
	'/drawn/images/box.svg': DRAWING,
	'/named/en.md': `${lesson('Named')}\n\`\`\`yaml file=/srv/a.yaml\n\`\`\`\n`,
	'/named/files/mgr1/@srv/a.yaml': '\ufeffa: 1\r\n',
	'/named/zh-CN.md': lesson('清单').replace('cluster:', 'files: [all/.b]\ncluster:'),
	'/named/files/all/.b': 'listed\n'
};
/** Redirect targets by request path. */
const REDIRECTS: Readonly<Record<string, string>> = {
	'/old/en.md': '/drawn/en.md',
	'/moved/en.md': 'OTHER/drawn/en.md'
};

interface Elsewhere {
	server: Server;
	origin: string;
	/** The requests that this server has received. */
	asked: string[];
}
let one: Elsewhere;
let other: Elsewhere;
let origin = '';
let asked: string[] = [];

async function serveElsewhere(): Promise<Elsewhere> {
	const asked: string[] = [];
	const server = createServer((request, response) => {
		const path = request.url!;
		asked.push(path);
		if (path === '/endless/en.md') {
			response.writeHead(200, { 'access-control-allow-origin': '*', 'content-encoding': 'gzip' });
			return pipeline(createReadStream('/dev/zero'), createGzip(), response, () => {});
		}
		const text = FILES[path];
		const location = REDIRECTS[path]?.replace('OTHER', other.origin);
		const status = location === undefined ? (text === undefined ? 404 : 200) : 302;
		response.writeHead(status, { 'access-control-allow-origin': '*', ...(location && { location }) }).end(text);
	}).listen(0, '127.0.0.1');
	await new Promise((listening) => server.once('listening', listening));
	return { server, origin: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, asked };
}

beforeAll(async () => {
	[one, other] = [await serveElsewhere(), await serveElsewhere()];
	({ origin, asked } = one);
});
afterAll(() => {
	for (const { server } of [one, other]) server.close();
});

/** Opens a page in a fresh profile, and collects its requests to other sites in `foreign`. */
async function visit(path: string, foreign: string[] = [], options: BrowserContextOptions = {}): Promise<Page> {
	const context = await site.browser.newContext({ locale: 'en-US', ...options });
	context.setDefaultTimeout(WAIT_TIMEOUT_MS);
	const page = await context.newPage();
	page.on('request', (request) => {
		if (new URL(request.url()).origin !== site.origin) foreign.push(request.url());
	});
	await page.goto(`${site.origin}/#/from/${origin}${path}`);
	return page;
}

it('asks before it contacts the other site, and treats the lesson as data only', async () => {
	const foreign: string[] = [];
	const page = await visit('/far/en.md', foreign);
	const dialog = page.getByRole('dialog');
	expect(await dialog.getByRole('heading').textContent()).toBe(en.ask(new URL(origin).host));
	expect(await dialog.textContent()).toContain(`${origin}/far/en.md`);
	await site.picture(page, 'from-elsewhere');
	expect(asked).toEqual([]);
	await dialog.getByRole('button', { name: en.open }).click();
	await expect.poll(() => page.locator('#lesson h1').textContent()).toContain('From far away <b onclick');
	await page.evaluate(() => window.swarmlab.ready);
	await page.evaluate(() => window.swarmlab.run('docker service create --detach --name far nginx'));
	await expect.poll(() => page.locator('.goals li').textContent()).toContain('reached');
	expect(await page.evaluate(() => 'harm' in window)).toBe(false);
	expect(foreign).toEqual([`${origin}/far/en.md`]);

	// The cluster, the progress and the reader's consent survive a reload.
	await page.reload();
	await page.waitForSelector('#lesson h1');
	await page.evaluate(() => window.swarmlab.ready);
	expect(await page.evaluate(() => window.swarmlab.run('docker service ls -q').then(({ stdout }) => stdout))).not.toBe(
		''
	);
	const progress = await page.evaluate(() => Object.keys(localStorage).filter((key) => key.includes('progress')));
	expect(progress).toEqual([`swarmlab.progress.${origin}/far/en.md`]);
	expect(await dialog.count()).toBe(0);
});

it("loads the files that a lesson names or lists, and prefers the reader's language", async () => {
	for (const [locale, name, title, text] of [
		['en-US', en.open, 'Named', 'a: 1\n'],
		['zh-CN', zhCN.open, '清单', 'listed\n']
	] as const) {
		const page = await visit('/named/en.md', [], { locale });
		await page.getByRole('button', { name }).click();
		await expect.poll(() => page.locator('#lesson h1').textContent()).toContain(title);
		await page.evaluate(() => window.swarmlab.ready);
		expect((await page.evaluate(() => window.swarmlab.run('cat /srv/a.yaml .b'))).stdout).toBe(text);
		await page.close();
	}
});

it("sends no request if the reader declines, and explains why a lesson can't be opened", async () => {
	const before = asked.length;
	const foreign: string[] = [];
	const declined = await visit('/far/en.md', foreign);
	await declined.getByRole('button', { name: en.cancel }).click();
	await declined.waitForURL(/#\/$/);
	expect(foreign).toEqual([]);
	expect(asked.length).toBe(before);
	for (const [path, reason] of [
		['/gone/en.md', 'status 404'],
		['/endless/en.md', en.tooLarge],
		['/page/en.md', 'en.md:1: a lesson must start with its settings']
	] as const) {
		const page = await visit(path);
		await page.getByRole('button', { name: en.open }).click();
		await expect.poll(() => page.locator('.page > .note').textContent()).toContain(reason);
	}
});

it('completes a translation with its original and the advice next to it', async () => {
	const page = await visit('/words/zh-CN.md', [], { locale: 'zh-CN' });
	await page.getByRole('dialog').getByRole('button', { name: '加载课程' }).click();
	await expect.poll(() => page.locator('#lesson h1').textContent()).toContain('开始');
	expect(await page.locator('#lesson article').textContent()).toContain('--name far nginx');
	await page.evaluate(() => window.swarmlab.ready);
	await page.evaluate(() => window.swarmlab.run('docker service ps far'));
	await expect.poll(() => page.locator('#lesson').textContent()).toContain('还没有 far。');
});

it('shows the pictures next to a lesson, and follows redirects on the same site', async () => {
	const foreign: string[] = [];
	const page = await visit('/old/en.md', foreign);
	await page.getByRole('button', { name: en.open }).click();
	const picture = page.locator('#lesson article img');
	await expect.poll(() => picture.evaluate((image: HTMLImageElement) => image.naturalWidth)).toBe(40);
	expect(await picture.getAttribute('alt')).toBe('A box');
	// A picture that fails to load is replaced by its description.
	expect(await page.locator('#lesson article').textContent()).toContain('A gap');
	expect(await page.evaluate(() => 'harm' in window)).toBe(false);
	expect(new Set(foreign.map((url) => new URL(url).origin))).toEqual(new Set([origin]));
	await site.picture(page, 'from-elsewhere-pictures');
});

it('asks before it contacts another site that a lesson is redirected to, and names it', async () => {
	const page = await visit('/moved/en.md');
	const { host } = new URL(other.origin);
	const dialog = page.getByRole('dialog');
	const answer = async (question: string, button: string): Promise<void> => {
		await dialog.getByRole('heading', { name: question, exact: true }).waitFor();
		await dialog.getByRole('button', { name: button }).click();
	};
	await answer(en.ask(new URL(origin).host), en.open);
	await dialog.getByRole('heading', { name: en.askOnward(new URL(origin).host) }).waitFor();
	expect(other.asked).toEqual([]);
	await answer(en.askOnward(new URL(origin).host), en.follow);
	await answer(en.ask(host), en.open);
	await expect.poll(() => page.locator('#lesson article').textContent()).toContain(`This lesson comes from ${host}.`);
	await expect.poll(() => page.locator('#lesson article img').count()).toBe(1);
	expect(other.asked).toContain('/drawn/images/box.svg');

	// The reader has approved both sites, so a reload asks nothing.
	await page.reload();
	await expect.poll(() => page.locator('#lesson article').textContent()).toContain(host);
	expect(await dialog.count()).toBe(0);
});
