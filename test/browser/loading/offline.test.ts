// Tests the offline cache: the site works without a network, and updates wait until the learner accepts them.
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { Server, ServerResponse } from 'node:http';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { sum } from 'd3';
import { chromium, type Browser, type BrowserContext, type Page } from 'playwright';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, inject, it } from 'vitest';
import { filesToStore } from '../../../src/app/page/offline/file-order.ts';
import { keys } from '../../../src/languages/en/keys.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { offline } from '../../../src/languages/en/offline.ts';
import { offline as chineseOffline } from '../../../src/languages/zh-CN/offline.ts';
import { page as zhCN } from '../../../src/languages/zh-CN/page.ts';
import { writeFileList } from '../../../src/site/file-list.ts';
import { serveFolder, mimeTypeOf } from '../../../src/site/file-server.ts';
import { DIST, enterTerminal, prompted, shows, typeLine, picture } from '../support/site.ts';
import { WAIT_TIMEOUT_MS, waitForPage, throttled } from '../support/waits.ts';
import { chooseLanguage, fromMenu } from '../support/workspace.ts';
import { browsers } from '../engines/browsers.ts';
import { readLessons } from '../../../src/site/read-lessons.ts';
import { writeSite } from '../../../src/site/write-site.ts';
import { shortenFileList } from '../support/short-file-list.ts';
import { byTier } from '../../support/tiers.ts';

const NOTE = '.page > .note';

/** The lessons of a reduced site, which is faster to cache. Only a full run uses the whole course. */
const LESSONS = ['first-swarm', 'deep-dive-managers', 'deep-dive-scale', 'pi-swarm-mode'];
const smallSite = mkdtempSync(join(tmpdir(), 'swarmlab-small-'));

let browser: Browser;
let host: string;
let server: Server;
let address: string;
let context: BrowserContext;
/** Everything that any page or service worker has requested. */
let requested: string[];
/** Rewrites a file before the host sends it. Returns undefined to send it unchanged. */
let changed: (path: string, content: Buffer) => string | Buffer | undefined;

beforeAll(async () => {
	const { lessons, course } = readLessons(LESSONS.map((id) => `lessons/${id}`));
	writeSite(smallSite, lessons, course);
	shortenFileList(smallSite);
	browser = throttled(await chromium.connect(inject('chromium')));
});
afterAll(async () => {
	await browser.close();
	rmSync(smallSite, { recursive: true });
});

beforeEach(async () => {
	host = mkdtempSync(join(tmpdir(), 'swarmlab-offline-'));
	publish('some/path');
	changed = () => undefined;
	({ server, address } = await serveFolder(host, 0, sendChanged));
	context = await browser.newContext({
		viewport: { width: 1440, height: 900 },
		locale: 'en-US',
		reducedMotion: 'reduce'
	});
	context.setDefaultTimeout(WAIT_TIMEOUT_MS);
	// Run idle callbacks immediately, because the page waits for one before caching each of its hundreds of files.
	await context.addInitScript(() => {
		window.requestIdleCallback = (run) => window.setTimeout(() => run({ didTimeout: false, timeRemaining: () => 50 }));
		window.cancelIdleCallback = (id) => clearTimeout(id);
	});
	requested = [];
	context.on('request', (request) => requested.push(request.url()));
});
afterEach(async () => {
	await context.close();
	disconnect();
	rmSync(host, { recursive: true });
});

function publish(path: string, site = smallSite): void {
	const folder = join(host, path);
	rmSync(folder, { recursive: true, force: true });
	cpSync(site, folder, { recursive: true });
}

function disconnect(): void {
	server.closeAllConnections();
	server.close();
}

async function connect(): Promise<void> {
	({ server } = await serveFolder(host, Number(new URL(address).port), sendChanged));
}

function sendChanged(path: string, response: ServerResponse): boolean {
	const file = join(host, path);
	const content = existsSync(file) && extname(file) !== '' ? changed(path, readFileSync(file)) : undefined;
	if (content !== undefined) response.setHeader('content-type', mimeTypeOf(path)).end(content);
	return content !== undefined;
}

/** Simulates deploying a new version: every script gets a new name, and the old files are removed. */
function publishNext(path: string): void {
	const folder = join(host, path);
	const names = new Map<string, string>();
	for (const name of readdirSync(join(folder, 'assets'))) {
		const [, start, hash, end] = /^(.+-)([\w-]{8})(\.\w+)$/.exec(name) ?? [];
		if (start) names.set(name, `${start}${[...hash!].reverse().join('')}${end}`);
	}
	const known = new RegExp([...names.keys()].join('|').replaceAll('.', '\\.'), 'g');
	for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
		if (!/\.(js|css|html)$/.test(name)) continue;
		const text = readFileSync(join(folder, name), 'utf8').replace(known, (old) => names.get(old)!);
		const place = join(folder, name);
		rmSync(place);
		writeFileSync(
			place.replace(known, (old) => names.get(old)!),
			text.replace('<title>', '<meta name="next" /><title>')
		);
	}
	writeFileList(folder);
	shortenFileList(folder);
}

async function open(path: string): Promise<Page> {
	const page = await context.newPage();
	await page.goto(address + path);
	await waitForPage(page);
	return page;
}

/** Counts the versions of the site that are fully cached. */
async function countVersions(): Promise<number> {
	const site = new URL('.', location.href).href;
	const versions = (await caches.keys()).filter((name) => name.startsWith(`swarmlab ${site} `));
	const lists = await Promise.all(versions.map(async (name) => (await caches.open(name)).match(`${site}files.json`)));
	return lists.filter(Boolean).length;
}
const stored = (page: Page): Promise<number> => page.evaluate(countVersions);
/** Browsers fill a cache at low priority, so that takes many times longer while other tests keep the cores busy. */
const CACHING = { timeout: 3 * WAIT_TIMEOUT_MS, interval: 250 };
const waitForCopies = (page: Page, count: number): Promise<void> =>
	expect.poll(() => stored(page), CACHING).toBe(count);

const isNext = (page: Page): Promise<boolean> =>
	page.evaluate(() => document.querySelector('meta[name=next]') !== null);
/** Fires the event that a page gets when the user returns to its tab. */
const comeBack = (page: Page): Promise<boolean> =>
	page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));

it("doesn't suggest a reload before the site is cached, unless the server is reachable", async () => {
	await context.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, 'serviceWorker'));
	const page = await open('some/path/first-swarm.html');
	disconnect();
	await page.evaluate(() => (location.hash = '#/lesson/deep-dive-managers'));
	await expect.poll(() => page.locator(NOTE).textContent()).toContain(en.fileMissing.offline);
	await connect();
	await page.route('**/lessons/*/en-*.json', (route) => route.abort());
	await page.evaluate(() => (location.hash = '#/lesson/deep-dive-scale'));
	await expect.poll(() => page.locator(NOTE).textContent()).toContain(en.fileMissing.text);
});

it('completes an interrupted copy by itself, and takes back its warning', async () => {
	await context.route('**/files.json', (route) => route.abort());
	const page = await open('some/path/');
	await expect
		.poll(() => page.locator(NOTE).allTextContents())
		.toContainEqual(expect.stringContaining(offline.interrupted));
	await context.unroute('**/files.json');
	await waitForCopies(page, 1);
	await expect.poll(() => page.locator(NOTE).count()).toBe(0);
});

it("caches the reader's language first, skips the previews, and serves the next lesson's simulation", async () => {
	publish('some/path', byTier(smallSite, DIST));
	await context.addInitScript(() => localStorage.setItem('swarmlab.language', '"zh-CN"'));
	const page = await open('some/path/first-swarm.html');
	await waitForCopies(page, 1);
	const names = await page.evaluate(async () =>
		(await (await caches.open((await caches.keys())[0]!)).keys()).map(({ url }) => url)
	);
	const english = names.splice(names.findIndex((name) => /[/-]en-/.test(name)));
	const size = (urls: readonly string[]): string =>
		`${urls.length} files with ${sum(urls, (url) => gzipSync(readFileSync(join(host, new URL(url).pathname))).length)} bytes`;
	console.log(`${size(names)}, and then ${size(english)} for English`);
	expect(english.filter((name) => !/[/-]en-/.test(name))).toEqual([`${address}some/path/files.json`]);
	expect(english.length).toBeGreaterThan(byTier(LESSONS.length, 55));
	expect(requested.filter((url) => url.includes('/embed/'))).toEqual([]);

	const again: string[] = [];
	server.on('request', ({ url = '' }) => url.includes('assets/sim-') && again.push(url));
	await page.goto(`${address}some/path/deep-dive-managers.html`);
	await enterTerminal(page, 'mgr1');
	await typeLine(page, 'docker node ls');
	await shows(page, 'mgr1', 'Leader');
	expect(again).toEqual([]);
});

it('states the size of the copy to within a megabyte', () => {
	const names = filesToStore(Object.keys(JSON.parse(readFileSync(join(DIST, 'files.json'), 'utf8'))), 'en', '');
	const megabytes = sum(names, (name) => gzipSync(readFileSync(join(DIST, name))).length) / 1e6;
	console.log(`${names.length} files with ${megabytes.toFixed(2)} MB`);
	for (const { copySize } of [offline, chineseOffline])
		expect(Math.abs(Number(/(\d+) MB/.exec(copySize)![1]) - megabytes)).toBeLessThan(1);
});

it('asks before caching anything in data saver mode', async () => {
	await context.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }));
	const page = await open('some/path/');
	await expect.poll(() => page.locator(NOTE).textContent()).toContain(offline.savingData);
	await picture(page, 'offline-save-data');
	await comeBack(page);
	expect(requested.filter((url) => /files\.json|service-worker/.test(url))).toEqual([]);
	await page.getByRole('button', { name: offline.store }).click();
	// The choice to cache the site despite the data saver is remembered after a reload.
	await page.reload();
	await waitForCopies(page, 1);
	expect(await page.locator(NOTE).count()).toBe(0);
});

describe('after one visit', () => {
	it('everything works offline, including pages that were never opened', async () => {
		writeFileList(join(host, 'some/path'));
		const page = await open('some/path/');
		// Caching must not start before the page has loaded.
		expect(requested.filter((url) => /files\.json|service-worker/.test(url))).toEqual([]);
		await waitForCopies(page, 1);
		disconnect();

		await page.evaluate(() => (location.hash = '#/lesson/deep-dive-managers'));
		await enterTerminal(page, 'mgr1');
		await typeLine(page, 'docker node ls --format "{{.Hostname}}" | awk \'{ print "node " $1 }\'');
		await shows(page, 'mgr1', 'node mgr1');
		for (const diagram of await page.locator('[role=tab][data-name]').all()) {
			await diagram.click();
			await expect.poll(() => page.locator('#diagram .focus > *').count()).toBeGreaterThan(0);
		}

		await page.reload();
		await waitForPage(page);
		await shows(page, 'mgr1', 'node mgr1');
		await chooseLanguage(page, 'zh-CN');
		await expect.poll(() => page.locator('#lesson h1').textContent()).toMatch(/\p{Script=Han}/u);
		await page.getByRole('button', { name: zhCN.search.title }).click();
		await page.keyboard.type('token');
		await expect.poll(() => page.locator('dialog[open] li').count()).toBeGreaterThan(0);
		// Links often have a query, which isn't part of the file's name.
		await page.goto(`${address}some/path/errors.html?from=chat`);
		await page.locator('textarea').fill('update out of sequence');
		expect(await page.locator('#matches a').getAttribute('href')).toBe('#out-of-sequence');
		await page.close();

		const lesson = await open('some/path/first-swarm.html');
		await chooseLanguage(lesson, 'en');
		await expect.poll(() => lesson.locator('#lesson h1').count()).toBe(1);
		await prompted(lesson, (await lesson.locator('[role=tab][data-machine]').first().getAttribute('data-machine'))!);
		expect(requested.filter((url) => !url.startsWith(address) && !/^(data|blob):/.test(url))).toEqual([]);
	});

	it.each(browsers('Firefox'))('the site works offline in %s too', async (_, start) => {
		const visitor = await start();
		try {
			await visitor.open(`${address}some/path/#/lesson/pi-swarm-mode/version`);
			await expect.poll(() => visitor.ask(countVersions), CACHING).toBe(1);
			disconnect();
			await visitor.open(`${address}some/path/first-swarm.html`);
			await expect.poll(() => visitor.ask(() => document.querySelectorAll('#lesson h1').length)).toBe(1);
			await visitor.ask(() => window.swarmlab.ready);
			expect(await visitor.ask(() => window.swarmlab.run('echo hello | sed s/x/y/'))).toMatchObject({
				stdout: 'hello\n'
			});
		} finally {
			await visitor.close();
		}
	});

	it('the page still works if storage is full', async () => {
		await context.addInitScript(() => {
			Cache.prototype.put = () => Promise.reject(new DOMException('no room', 'QuotaExceededError'));
		});
		const page = await context.newPage();
		const complaints: string[] = [];
		page.on('pageerror', (error) => complaints.push(String(error)));
		await page.goto(`${address}some/path/`);
		await expect.poll(() => requested.some((url) => url.endsWith('service-worker.js'))).toBe(true);
		await expect.poll(() => page.evaluate(() => caches.keys())).toEqual([]);
		await page.reload();
		await waitForPage(page);
		expect(complaints).toEqual([]);
		expect(await page.locator(NOTE).count()).toBe(0);
	});
});

describe('an update', () => {
	it('waits until the learner accepts it, and open tabs keep their files', async () => {
		writeFileList(join(host, 'some/path'));
		const page = await open('some/path/#/lesson/pi-swarm-mode/version');
		await enterTerminal(page, 'pi6');
		await typeLine(page, 'docker version');
		await shows(page, 'pi6', 'linux/arm');
		await waitForCopies(page, 1);

		publishNext('some/path');
		await comeBack(page);
		await expect.poll(() => page.locator(NOTE).textContent()).toContain(offline.title);
		await picture(page, 'offline-update');
		expect(await page.locator(NOTE).getAttribute('role')).toBe('status');
		// Open the shortcuts dialog. Its code must come from the cache, because the server no longer has the old version.
		await fromMenu(page, en.top.keys);
		await expect.poll(() => page.getByRole('heading', { name: keys.title }).count()).toBe(1);
		await page.keyboard.press('Escape');

		await page.reload();
		await waitForPage(page);
		await shows(page, 'pi6', 'linux/arm');
		expect(await isNext(page)).toBe(false);
		await expect.poll(() => page.locator(NOTE).textContent()).toContain(offline.title);
		await page.getByRole('button', { name: offline.update }).click();
		await expect.poll(() => isNext(page).catch(() => false)).toBe(true);
		await waitForPage(page);
		await shows(page, 'pi6', 'linux/arm');
		expect(await page.evaluate(() => location.hash)).toBe('#/lesson/pi-swarm-mode/version');
	});

	it("is ignored if it's broken, and the next update still installs", async () => {
		const page = await open('some/path/');
		await waitForCopies(page, 1);
		const folder = join(host, 'some/path');
		publishNext('some/path');
		const list = readFileSync(join(folder, 'files.json'), 'utf8');
		writeFileSync(join(folder, 'files.json'), list.replace('{', '{"assets/gone-12345678.js": "0123456789abcdef",'));
		await comeBack(page);
		await expect.poll(() => requested.filter((url) => url.includes('gone-12345678')).length).toBeGreaterThan(0);
		expect(await stored(page)).toBe(1);
		expect(await page.locator(NOTE).count()).toBe(0);
		// New visitors and new tabs get the server's current version.
		writeFileSync(join(folder, 'files.json'), list);
		await page.close();
		const next = await open('some/path/');
		expect(await isNext(next)).toBe(true);
		await waitForCopies(next, 2);
		// The new version is also the one that's served offline.
		disconnect();
		await next.reload();
		await waitForPage(next);
		expect(await isNext(next)).toBe(true);
	});

	it('that removes the site clears its cache, but not those of other sites on the same host', async () => {
		publish('other');
		const other = await open('other/');
		await waitForCopies(other, 1);
		const page = await open('some/path/');
		await waitForCopies(page, 1);
		await page.close();
		rmSync(join(host, 'some/path'), { recursive: true });
		mkdirSync(join(host, 'some/path'));
		writeFileSync(join(host, 'some/path/index.html'), '<h1>Another site</h1>');
		const gone = await context.newPage();
		await gone.goto(`${address}some/path/`);
		expect(await gone.locator('h1').textContent()).toBe('Another site');
		await waitForCopies(gone, 0);
		expect(await stored(other)).toBe(1);
		expect(existsSync(join(host, 'other/files.json'))).toBe(true);
		disconnect();
		await other.reload();
		await waitForPage(other);
		await connect();
	});
});

describe('a host that changes files', () => {
	/** Imitates Cloudflare, which injects a different script into each response and recompresses images. */
	const withAdditions = (path: string, content: Buffer): string | Buffer | undefined => {
		if (path.endsWith('.png')) return content.subarray(0, -1);
		const added = `<script src="cdn-cgi/scripts/email-decode.min.js" data-ray="${requested.length}"></script></html>`;
		return path.endsWith('.html') ? String(content).replace('</html>', added) : undefined;
	};

	it('can be cached for offline use, unless it serves a page from another version', async () => {
		changed = withAdditions;
		const page = await open('some/path/');
		await waitForCopies(page, 1);
		// The script that the host injects must not be mistaken for a new version of the site.
		await page.goto(`${address}some/path/index.html`);
		await Promise.all([page.waitForRequest(/files\.json/), waitForPage(page)]);

		// Simulate a proxy that still serves a page from the previous version.
		const old = readFileSync(join(host, 'some/path/first-swarm.html'));
		changed = (path, content) => withAdditions(path, path.endsWith('/first-swarm.html') ? old : content);
		publishNext('some/path');
		const warning = page.waitForEvent('console', (message) => message.text().includes('first-swarm.html'));
		await comeBack(page);
		await warning;
		expect(await stored(page)).toBe(1);
		expect(await page.locator(NOTE).count()).toBe(0);

		disconnect();
		await page.goto(`${address}some/path/first-swarm.html`);
		await waitForPage(page);
		await prompted(page, 'mgr1');
		expect(await isNext(page)).toBe(false);
	});

	it("isn't cached if it changes styles or scripts, and the page says so", async () => {
		changed = (path, content) => (path.endsWith('.css') ? `${String(content)}\n` : undefined);
		const page = await open('some/path/');
		await expect.poll(() => page.locator(NOTE).textContent()).toContain(offline.noCopy);
		expect(await page.locator(NOTE).textContent()).toMatch(/assets\/\S+\.css/);
		expect(await stored(page)).toBe(0);
		await picture(page, 'offline-no-copy');
	});
});
