import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BrowserContext, Page } from 'playwright';
import { expect, onTestFinished } from 'vitest';
import { startClass, type RunningClass } from '../../cli/class/running.ts';
import { launchBrowser } from '../../support/install/browser.ts';
import { TEST_FLAGS } from '../support/chromium.ts';
import type { Site } from '../support/site.ts';
import { throttled, WAIT_TIMEOUT_MS } from '../support/waits.ts';

/** A host name that looks like a published site's. The room's browser finds it on loopback. */
export const PUBLISHED_HOST = 'school.example.org';

export const press = (page: Page, name: string | RegExp): Promise<void> =>
	page.getByRole('button', { name, exact: true }).first().click();

export const says = (page: Page, selector: string, text: string): Promise<void> =>
	expect.poll(async () => (await page.locator(selector).allTextContents()).join().replace(/\s+/g, ' ')).toContain(text);

/** Presses the clicker as fast as it can, until the projector shows something. */
export async function clickUntil(wall: Page, shown: string): Promise<void> {
	const click = async (): Promise<boolean> => {
		const isShown = (await wall.locator(shown).count()) > 0;
		if (!isShown) await wall.keyboard.press('PageDown');
		return isShown;
	};
	await expect.poll(click).toBe(true);
}

interface Room {
	server: RunningClass;
	/** The path of the class file. */
	file: string;
	/** Returns a new browser profile. */
	computer(): Promise<BrowserContext>;
	/** Starts the stopped server again, at the same address. */
	restart(...options: string[]): Promise<void>;
}

/** Starts a live class called Networks over plain http, and stops it after the test. */
export async function openRoom(site: Site, ...lessons: string[]): Promise<Room> {
	const folder = mkdtempSync(join(tmpdir(), 'swarmlab-live-'));
	const file = join(folder, 'class.jsonl');
	const argv = [...lessons, '--file', file, '--address', 'room.test'];
	// With a host name, the browser treats loopback as an insecure origin, like a teacher's laptop on the LAN.
	const hosts = `--host-resolver-rules=MAP room.test 127.0.0.1, MAP ${PUBLISHED_HOST} 127.0.0.1`;
	const browser = throttled(await launchBrowser('any', { args: [...TEST_FLAGS, '--no-proxy-server', hosts] }));
	const room: Room = {
		server: await startClass(...argv, '--name', 'Networks'),
		file,
		async computer() {
			const viewport = { width: 1366, height: 768 };
			const context = await browser.newContext({ reducedMotion: site.reducedMotion, viewport, locale: 'en-US' });
			context.setDefaultTimeout(WAIT_TIMEOUT_MS);
			context.on('weberror', (error) => site.complaints.push(String(error.error().stack)));
			return context;
		},
		async restart(...options) {
			room.server = await startClass(...argv, '--port', room.server.port, ...options);
		}
	};
	onTestFinished(async () => {
		await browser.close();
		await room.server.stop();
		rmSync(folder, { recursive: true });
	});
	return room;
}
