// Tests that a lesson's page accepts typing before the app has loaded. No keystroke may be lost, duplicated or reordered.
import { readFileSync, statSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { TYPES } from '../../support/static-site.ts';
import { DIST, useSite } from '../support/site.ts';
import { WAIT_TIMEOUT_MS } from '../support/waits.ts';
import { browsers } from '../engines/browsers.ts';

const LESSON = 'first-swarm.html';
const MAX_TYPED = 240;
const site = useSite().withoutMotion();

/** A server for the built site, which delays the simulation's script until `release` is called. */
let server: Server;
let release = (): void => {};
let released = Promise.resolve();
const hold = (): void => void (released = new Promise((resolve) => (release = resolve)));
beforeAll(async () => {
	server = createServer((request, response) => {
		const path = request.url!.split('?')[0]!;
		const answer = (): void => {
			response.writeHead(200, { 'content-type': TYPES[extname(path)] ?? 'text/plain', 'cache-control': 'no-store' });
			response.end(readFileSync(join(DIST, path)));
		};
		if (path === '/blank')
			response.writeHead(200, { 'content-type': 'text/html' }).end('<link rel="icon" href="data:,">');
		else if (!statSync(join(DIST, path), { throwIfNoEntry: false })?.isFile()) response.writeHead(404).end();
		else if (path.includes('/worker-')) void released.then(answer);
		else answer();
	}).listen(0, '127.0.0.1');
	await new Promise((listening) => server.once('listening', listening));
});
afterAll(() => server.close());

const origin = (): string => `http://127.0.0.1:${(server.address() as AddressInfo).port}`;

const isEarly = (): boolean => document.querySelector('.early-page .first-screen textarea') !== null;
const isLive = (): boolean => !document.querySelector('.first-screen') && !!document.querySelector('.xterm-rows');
const hasFocus = (): boolean => document.activeElement?.matches('.xterm-helper-textarea') ?? false;
const screen = (): string => window.swarmlab.screen();
const shown = (): string => document.querySelector('.first-screen p')?.textContent ?? '';

/** Pastes into whatever has the focus. */
function paste(text: string): void {
	const clipboardData = new DataTransfer();
	clipboardData.setData('text/plain', text);
	// Firefox reads the pasted text from these non-standard options.
	const forFirefox = { dataType: 'text/plain', data: text };
	const options = { clipboardData, bubbles: true, cancelable: true, ...forFirefox };
	document.activeElement!.dispatchEvent(new ClipboardEvent('paste', options));
}

it.each(browsers('Chromium'))('runs what was typed while it was loading, in %s', async (_name, start) => {
	hold();
	const visitor = await start();
	try {
		// Navigate from a script, because Firefox's driver would wait for the worker that's being held back.
		await visitor.open(`${origin()}/blank`);
		await visitor.ask((lesson) => void setTimeout(() => (location.href = lesson)), LESSON);
		await expect.poll(() => visitor.ask(isEarly)).toBe(true);
		expect(await visitor.ask(() => document.activeElement === document.body)).toBe(true);
		await visitor.click('.first-screen');
		await visitor.type('hostname');
		expect(await visitor.ask(shown)).toMatch(/^root@mgr1 \$ hostname ?$/);
		await visitor.type('\necho ');
		await visitor.ask(paste, 'pasted-');
		release();
		// Keep typing while the live terminal takes over, but no more than fits on the screen twice.
		let typed = 'pasted-';
		while (typed.length < MAX_TYPED && !(await visitor.ask(isLive))) {
			const digit = String(typed.length % 10);
			await visitor.type(digit);
			typed += digit;
		}
		await expect.poll(() => visitor.ask(isLive)).toBe(true);
		expect(await visitor.ask(hasFocus)).toBe(true);
		await visitor.type('end\n');
		await expect.poll(() => visitor.ask(screen)).toMatch(/\$ echo .*\n[^$]*\n?root@mgr1 \$$/);
		const lines = (await visitor.ask(screen)).replaceAll('\n', ' ');
		expect(lines).toContain('root@mgr1 $ hostname ');
		expect(lines).toMatch(/ mgr1 /);
		// The text appears twice: in the command and in its output.
		expect(lines.replaceAll(' ', '')).toContain(`$echo${typed}end${typed}end`);
	} finally {
		release();
		await visitor.close();
	}
});

it("doesn't take over while an input method is composing", async () => {
	hold();
	const context = await site.browser.newContext({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
	context.setDefaultTimeout(WAIT_TIMEOUT_MS);
	const page = await context.newPage();
	await page.goto(`${origin()}/${LESSON}`);
	await page.waitForSelector('.early-page .first-screen textarea');
	await page.click('.first-screen');
	await page.keyboard.type('echo ');
	const devtools = await context.newCDPSession(page);
	await devtools.send('Input.imeSetComposition', { text: 'ni hao', selectionStart: 6, selectionEnd: 6 });
	release();
	await expect.poll(() => page.evaluate(() => window.swarmlab?.screen?.())).toMatch(/\$ echo$/);
	expect(await page.locator('.first-screen textarea').inputValue()).toBe('ni hao');
	await devtools.send('Input.insertText', { text: '你好' });
	await page.waitForSelector('.first-screen', { state: 'detached' });
	await page.keyboard.press('Enter');
	await expect.poll(() => page.evaluate(screen)).toMatch(/\$ echo 你好\n你好\n/);
});

it('leaves the focus where it is, and lets Tab and Esc Esc Tab pass as the live terminal does', async () => {
	hold();
	const context = await site.browser.newContext({ viewport: { width: 1440, height: 900 }, locale: 'zh-CN' });
	context.setDefaultTimeout(WAIT_TIMEOUT_MS);
	const page = await context.newPage();
	await page.goto(`${origin()}/${LESSON}`);
	const input = page.getByRole('textbox', { name: 'mgr1 的终端' });
	await input.waitFor();
	await input.focus();
	await page.keyboard.type('docker swarm inn');
	await page.keyboard.press('Backspace');
	await page.keyboard.press('Tab');
	expect(await input.evaluate((element) => element === document.activeElement)).toBe(true);
	for (const key of ['Escape', 'Escape', 'Tab']) await page.keyboard.press(key);
	expect(await input.evaluate((element) => element === document.activeElement)).toBe(false);
	release();
	await expect.poll(() => page.evaluate(() => window.swarmlab?.screen?.())).toMatch(/\$ docker swarm init$/);
	await page.waitForSelector('.first-screen', { state: 'detached' });
	expect(await page.evaluate(hasFocus)).toBe(false);
});

it.each(['#/lesson/first-swarm', '#/sandbox'])('also accepts early typing at %s', async (address) => {
	hold();
	const context = await site.browser.newContext({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
	context.setDefaultTimeout(WAIT_TIMEOUT_MS);
	const page = await context.newPage();
	await page.goto(`${origin()}/index.html${address}`);
	if (address === '#/sandbox') await page.locator('.go .button').click();
	await page.getByRole('textbox', { name: 'mgr1 terminal' }).focus();
	await page.keyboard.type('hostname');
	await page.keyboard.press('Enter');
	expect(await page.evaluate(shown)).toMatch(/^root@mgr1 \$ hostname\n/);
	release();
	await page.waitForSelector('.first-screen', { state: 'detached' });
	await expect.poll(() => page.evaluate(screen)).toBe('root@mgr1 $ hostname\nmgr1\nroot@mgr1 $');
	expect(await page.evaluate(hasFocus)).toBe(true);
});
