/** The second half of `npm run size`: what a browser downloads for each whole lesson, in English and with an empty cache. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { brotliCompressSync, gzipSync } from 'node:zlib';
import type { Browser } from 'playwright';
import { FOR_OFFLINE, showWholeLesson, withoutOffline } from './bench/whole-lesson.ts';
import { KEEP_NAMES, launchChromium, serveStatic } from './static-site.ts';

const DIST = process.env['SWARMLAB_DIST'] ?? 'dist';
/** Bytes with gzip. */
const BUDGET = 500_000;
/** Milliseconds without a request, after which a page has all that it wants. */
const QUIET_MS = 400;

interface Size {
	gzip: number;
	brotli: number;
}

async function requestsOf(browser: Browser, lesson: string): Promise<string[]> {
	const site = await serveStatic(DIST);
	const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
	await page.addInitScript(KEEP_NAMES);
	await withoutOffline(page);
	await page.goto(`${site.origin}/${lesson}.html`);
	await page.waitForSelector('.xterm-rows');
	await showWholeLesson(page, DIST);
	for (let count = 0; count < site.requested.length; await sleep(QUIET_MS)) count = site.requested.length;
	await page.close();
	site.close();
	// This host allows no cache, so a file that's requested twice counts twice. Chromium requests the icon for each step.
	const isAgain = (path: string, i: number): boolean => path.includes('favicon') && site.requested.indexOf(path) < i;
	return site.requested.filter((path, i) => !FOR_OFFLINE.test(path) && !isAgain(path, i));
}

const sizes = new Map<string, Size>();

function sizeOf(path: string): Size {
	const known = sizes.get(path);
	if (known) return known;
	const content = readFileSync(join(DIST, path));
	// Fonts are compressed already.
	const gzip = Math.min(content.length, gzipSync(content, { level: 9 }).length);
	const size = { gzip, brotli: Math.min(content.length, brotliCompressSync(content).length) };
	sizes.set(path, size);
	return size;
}

const lessons = readdirSync(join(DIST, 'lessons'), { withFileTypes: true }).flatMap((entry) =>
	entry.isDirectory() ? entry.name : []
);
const browser = await launchChromium();
const row = (first: string, ...cells: string[]): string =>
	first.padEnd(24) + cells.map((cell) => cell.padStart(10)).join('');
console.log(row('  a whole lesson, kB', 'gzip', 'Brotli', 'files'));
const tooLarge: string[] = [];
for (const lesson of lessons) {
	const requests = await requestsOf(browser, lesson);
	const bytes = (form: keyof Size): number => requests.reduce((sum, path) => sum + sizeOf(path)[form], 0);
	if (bytes('gzip') > BUDGET) tooLarge.push(lesson);
	const cells = [bytes('gzip'), bytes('brotli')].map((sum) => (sum / 1000).toFixed(1));
	console.log(row(`  ${lesson}`, ...cells, String(requests.length)));
}
await browser.close();
console.log(`\n  ${lessons.length} lessons, above ${BUDGET / 1000} kB with gzip: ${tooLarge.join(', ') || 'none'}`);
if (tooLarge.length > 0 || lessons.length === 0) process.exitCode = 1;
