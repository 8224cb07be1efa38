import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { chromium } from 'playwright';
import { expect, it } from 'vitest';
import { CHROMIUM_FLAGS, findChromium } from '../../harness/install/chromium.ts';
import { serveSite } from '../support/site.ts';
import { throttled } from '../support/waits.ts';

/** Browsers keep a page that was left, unless something on it forbids that. */
const site = serveSite();

const HASH = '#/lesson/quick-start-swarm/init';
/** The browser drops the page if the worker closes its channel too late, as it may on a busy machine. */
const MOST_TRIES = 5;

it('is there again at once after Back, with its machines', async () => {
	// The site of the tests forbids browsers to keep anything. Other sites don't.
	const usual = createServer((request, response) => {
		void fetch(`${site.origin}${request.url}`).then(async (file) => {
			response.writeHead(file.status, { 'content-type': file.headers.get('content-type') ?? 'text/plain' });
			response.end(Buffer.from(await file.arrayBuffer()));
		});
	}).listen(0, '127.0.0.1');
	await new Promise((listening) => usual.once('listening', listening));
	const browser = throttled(
		await chromium.launch({
			executablePath: findChromium()!,
			args: [...CHROMIUM_FLAGS],
			// Playwright switches it off.
			ignoreDefaultArgs: ['--disable-back-forward-cache']
		})
	);
	try {
		const page = await browser.newPage();
		await page.goto(`http://127.0.0.1:${(usual.address() as AddressInfo).port}/${HASH}`);
		await page.waitForSelector('#terminal .xterm-rows');
		await page.evaluate(async () => {
			await window.swarmlab.ready;
			await window.swarmlab.type('echo be""fore\r');
		});
		const screen = (): Promise<string> => page.evaluate(() => window.swarmlab?.screen() ?? '');
		/** @returns why the browser didn't keep the page; '' if it did */
		const leaveAndComeBack = async (): Promise<string> => {
			await expect.poll(screen).toMatch(/\nbefore\n.*\$$/);
			await page.evaluate(() => {
				document.documentElement.dataset['kept'] = 'yes';
				location.href = './favicon.svg';
			});
			await page.waitForURL('**/favicon.svg');
			// The page may be gone before it has answered.
			await page.evaluate(() => void setTimeout(() => history.back()));
			await expect.poll(() => page.evaluate(() => location.hash).catch(() => '')).toBe(HASH);
			return page.evaluate(() => {
				const [entry] = performance.getEntriesByType('navigation') as { notRestoredReasons?: unknown }[];
				return document.documentElement.dataset['kept'] === 'yes' ? '' : JSON.stringify(entry?.notRestoredReasons);
			});
		};
		let reasons = await leaveAndComeBack();
		for (let tries = 1; reasons !== '' && tries < MOST_TRIES; tries++) reasons = await leaveAndComeBack();
		expect(reasons).toBe('');
		await page.evaluate(() => window.swarmlab.type('echo af""ter\r'));
		await expect.poll(screen).toMatch(/\nbefore\n[^]*\nafter\n.*\$$/);
	} finally {
		await browser.close();
		usual.close();
	}
});
