import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BrowserContext, Page } from 'playwright';
import { expect, onTestFinished } from 'vitest';
import { classTexts } from '../../../src/languages/en/class.ts';
import { startClass, type RunningClass } from '../../cli/class/running.ts';
import { launchBrowser } from '../../support/install/browser.ts';
import { TEST_FLAGS } from '../support/chromium.ts';
import { prompted, textOf, type Site } from '../support/site.ts';
import { throttled, WAIT_TIMEOUT_MS, waitForSession } from '../support/waits.ts';

/** A host name that looks like a published site's. The room's browser finds it on loopback. */
export const PUBLISHED_HOST = 'school.example.org';

export const press = (page: Page, name: string | RegExp): Promise<void> =>
	page.getByRole('button', { name, exact: true }).first().click();

export const says = (page: Page, selector: string, text: string): Promise<void> =>
	expect.poll(async () => (await page.locator(selector).allTextContents()).join().replace(/\s+/g, ' ')).toContain(text);

export const goTo = (page: Page, hash: string): Promise<unknown> => page.evaluate((to) => (location.hash = to), hash);

/** Presses a button, and returns the text of the file that it saves. */
export async function download(page: Page, button: string): Promise<string> {
	const [file] = await Promise.all([page.waitForEvent('download'), press(page, button)]);
	return textOf(file);
}

export async function visit(computer: BrowserContext, address: string): Promise<Page> {
	const page = await computer.newPage();
	await page.goto(address);
	return page;
}

/** Fills in the form behind a class's link. */
export async function signIn(page: Page, name: string, number = ''): Promise<Page> {
	await page.getByLabel(classTexts.join.name).fill(name);
	if (number) await page.getByLabel(classTexts.join.number).fill(number);
	await press(page, classTexts.join.start);
	await page.locator('#learner', { hasText: name }).waitFor();
	return page;
}

export async function openLesson(page: Page, path: string): Promise<void> {
	await goTo(page, `#/lesson/${path}`);
	await waitForSession(page);
	await page.locator('#lesson h1').waitFor();
}

/** Waits until Next or a skip has arrived at a step. Its heading takes the focus last, which would close an open menu. */
export const waitForStep = (page: Page, title: string): Promise<void> =>
	page.locator('#lesson h1:focus', { hasText: title }).waitFor();

/** Waits until no hand-in in the teacher's table is being graded. */
export const waitForGrades = (page: Page): Promise<void> =>
	page.getByRole('button', { name: classTexts.saveCsv, disabled: false }).waitFor();

/** Waits until IndexedDB has the last change to the teacher's table, so that the page can be left. */
export async function waitForSavedTable(page: Page): Promise<void> {
	await page.evaluate(async () => {
		for (const { name = '' } of await indexedDB.databases()) {
			const opening = indexedDB.open(name);
			await new Promise((resolve) => (opening.onsuccess = resolve));
			// A read waits for all earlier writes.
			const reading = opening.result.transaction('table').objectStore('table').count();
			await new Promise((resolve) => (reading.onsuccess = resolve));
			opening.result.close();
		}
	});
}

/** Types a line into mgr1's terminal without the keyboard, and waits until its command has ended. */
export async function runLine(page: Page, line: string): Promise<void> {
	await prompted(page, 'mgr1');
	await page.evaluate((text) => window.swarmlab.type(text, { node: 'mgr1' }), line);
	// Wait for the line before pressing Enter, so that the current prompt can't be mistaken for the one after the command.
	await page.waitForFunction(
		(typed) => window.swarmlab.screen('mgr1').replace(/\s/g, '').endsWith(typed),
		line.replace(/\s/g, '')
	);
	await page.evaluate(async () => {
		window.swarmlab.speed(25);
		await window.swarmlab.type('\r', { node: 'mgr1' });
	});
	await prompted(page, 'mgr1');
	await page.evaluate(() => window.swarmlab.speed(1));
}

/** Keeps pressing the clicker until the projector shows something that matches a CSS selector. */
export async function clickUntil(wall: Page, shown: string): Promise<void> {
	// Look and press in one task, or a slide that arrives in between would get a click too many.
	const click = (selector: string): boolean => {
		if (document.querySelector(selector)) return true;
		document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown', bubbles: true, cancelable: true }));
		return false;
	};
	await wall.waitForFunction(click, shown, { polling: 100 });
}

interface Room {
	server: RunningClass;
	/** The path of the class file. */
	file: string;
	/**
	 * Returns a new browser profile. Over plain http, a page downloads the site's 1,000 files in case the connection drops. That's
	 * slow, so only a profile with `preloads` does it.
	 */
	computer(options?: { preloads: boolean }): Promise<BrowserContext>;
	/** Starts the stopped server again, at the same address. */
	restart(...options: string[]): Promise<void>;
}

function emptyFileList(): void {
	const { fetch } = window;
	window.fetch = (address, options) =>
		address === 'files.json' ? Promise.resolve(Response.json({})) : fetch(address, options);
}

/** Starts a live class called Networks over plain http, and stops it after the test. `options` go to `swarmlab class`. */
export async function openRoom(site: Site, ...options: string[]): Promise<Room> {
	const folder = mkdtempSync(join(tmpdir(), 'swarmlab-live-'));
	const file = join(folder, 'class.jsonl');
	const argv = ['--file', file, '--address', 'room.test', ...options];
	// With a host name, the browser treats loopback as an insecure origin, like a teacher's laptop on the LAN.
	const hosts = `--host-resolver-rules=MAP room.test 127.0.0.1, MAP ${PUBLISHED_HOST} 127.0.0.1`;
	const browser = throttled(await launchBrowser('any', { args: [...TEST_FLAGS, '--no-proxy-server', hosts] }));
	const room: Room = {
		server: await startClass(...argv, '--name', 'Networks'),
		file,
		async computer({ preloads } = { preloads: false }) {
			const viewport = { width: 1366, height: 768 };
			const context = await browser.newContext({ reducedMotion: site.reducedMotion, viewport, locale: 'en-US' });
			context.setDefaultTimeout(WAIT_TIMEOUT_MS);
			context.on('weberror', (error) => site.complaints.push(String(error.error().stack)));
			if (!preloads) await context.addInitScript(emptyFileList);
			return context;
		},
		async restart(...more) {
			room.server = await startClass(...argv, '--port', room.server.port, ...more);
		}
	};
	onTestFinished(async () => {
		await browser.close();
		await room.server.stop();
		rmSync(folder, { recursive: true });
	});
	return room;
}

/** Opens the teacher's page, and waits until it has the class from the server. */
export async function openClassPage(room: Room): Promise<Page> {
	const teacher = await visit(await room.computer(), room.server.teacher);
	await says(teacher, 'h1', 'Networks');
	return teacher;
}

/** Gives the class the plan for 90 minutes, before the server's first answer has arrived. Returns the teacher's page. */
export async function adoptPlan(room: Room): Promise<Page> {
	const computer = await room.computer();
	let answer = (): void => {};
	const isAnswered = new Promise<void>((resolve) => (answer = resolve));
	await computer.route('**/results?*', (route) => isAnswered.then(() => route.fallback()));
	const teacher = await visit(computer, room.server.teacher);
	await teacher.getByRole('link', { name: 'Swarm in 90 minutes' }).click();
	// The class's own plan would overwrite the new one.
	await teacher.getByRole('button', { name: classTexts.ready.adopt, disabled: true }).waitFor();
	answer();
	await computer.unrouteAll({ behavior: 'wait' });
	await press(teacher, classTexts.ready.adopt);
	await expect.poll(async () => (await fetch(`${room.server.base}news`)).text()).toContain('90-minutes');
	return teacher;
}
