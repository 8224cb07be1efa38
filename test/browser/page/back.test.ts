// Tests that the page is eligible for the browser's back/forward cache.
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it } from 'vitest';
import { launchBrowser } from '../../support/install/browser.ts';
import { serveSite } from '../support/site.ts';
import { throttled, WAIT_TIMEOUT_MS } from '../support/waits.ts';

const site = serveSite();

const HASH = '#/lesson/quick-start-swarm/init';

it('is restored from the back/forward cache with its cluster', async () => {
	// The test server forbids caching, so proxy it without that header, like an ordinary host.
	const usual = createServer((request, response) => {
		void fetch(`${site.origin}${request.url}`).then(async (file) => {
			response.writeHead(file.status, { 'content-type': file.headers.get('content-type') ?? 'text/plain' });
			response.end(Buffer.from(await file.arrayBuffer()));
		});
	}).listen(0, '127.0.0.1');
	await new Promise((listening) => usual.once('listening', listening));
	const browser = throttled(
		await launchBrowser('full', {
			// Playwright disables the back/forward cache by default.
			ignoreDefaultArgs: ['--disable-back-forward-cache']
		})
	);
	try {
		const page = await browser.newPage();
		page.setDefaultTimeout(WAIT_TIMEOUT_MS);
		await page.goto(`http://127.0.0.1:${(usual.address() as AddressInfo).port}/${HASH}`);
		await page.waitForSelector('#terminal .xterm-rows');
		await page.evaluate(async () => {
			await window.swarmlab.ready;
			// On a busy machine, the worker can close its channel too late for the cache. So send the event early. The command
			// takes the same way to the worker, and its output shows that the channel is closed.
			dispatchEvent(new PageTransitionEvent('pagehide', { persisted: true }));
			await window.swarmlab.type('echo be""fore\r');
		});
		const screen = (): Promise<string> => page.evaluate(() => window.swarmlab.screen());
		await expect.poll(screen).toMatch(/\nbefore\n.*\$$/);
		await page.evaluate(() => {
			document.documentElement.dataset['kept'] = 'yes';
			location.href = './favicon.svg';
		});
		await page.waitForURL('**/favicon.svg');
		// Navigate in a later task, so that `evaluate` returns before the page unloads.
		await page.evaluate(() => void setTimeout(() => history.back()));
		await expect.poll(() => page.evaluate(() => location.hash).catch(() => '')).toBe(HASH);
		const whyNotRestored = await page.evaluate(() => {
			const [entry] = performance.getEntriesByType('navigation') as { notRestoredReasons?: unknown }[];
			return document.documentElement.dataset['kept'] === 'yes' ? '' : JSON.stringify(entry?.notRestoredReasons);
		});
		expect(whyNotRestored).toBe('');
		await page.evaluate(() => window.swarmlab.type('echo af""ter\r'));
		await expect.poll(screen).toMatch(/\nbefore\n[^]*\nafter\n.*\$$/);
	} finally {
		await browser.close();
		usual.close();
	}
});
