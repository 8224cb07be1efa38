import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser, CDPSession, Page } from 'playwright';
import { KEEP_NAMES } from '../static-site.ts';
import { withoutOffline } from './whole-lesson.ts';

/** DevTools can slow down a page, but not its worker. So the whole process only runs for a part of the time. */
const SLOWDOWN = 4;
const TURN_MS = 4;
/** A new profile starts processes of its own, which would take the processors from the page. A reader's browser is running already. */
const SETTLE_MS = 1000;

/** At full speed, and on a slow machine with a slow connection. */
export interface Pair {
	fast: number;
	slow: number;
}

export interface FreshPage {
	page: Page;
	/** DevTools of the page, and of the whole browser. */
	own: CDPSession;
	system: CDPSession;
}

/**
 * Measures something in a new profile without a service worker.
 * @param watch runs in the page before its own scripts
 */
export async function freshPage<Result>(
	browser: Browser,
	isSlow: boolean,
	watch: () => void,
	measure: (fresh: FreshPage) => Promise<Result>
): Promise<Result> {
	const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
	const page = await context.newPage();
	await page.addInitScript(KEEP_NAMES);
	await page.addInitScript(watch);
	await withoutOffline(page);
	const system = await browser.newBrowserCDPSession();
	const own = await context.newCDPSession(page);
	await sleep(SETTLE_MS);
	const restore = isSlow ? await slowDown(system) : () => undefined;
	try {
		return await measure({ page, own, system });
	} finally {
		restore();
		await system.detach();
		await context.close();
	}
}

/**
 * @param expression a number, or what can be read as one
 * @returns it, or 0. Playwright's own functions would keep a slow page busy for longer than what is measured.
 */
export async function ask(page: CDPSession, expression: string): Promise<number> {
	const { result } = await page.send('Runtime.evaluate', { expression });
	return Number(result.value ?? 0);
}

/** @returns the number as soon as it isn't 0 */
export async function until(page: CDPSession, expression: string): Promise<number> {
	const begun = performance.now();
	for (;;) {
		const value = await ask(page, expression);
		if (value > 0) return value;
		if (performance.now() - begun > 60_000) throw new Error(`the page never came to ${expression}`);
		await sleep(20);
	}
}

/** Lets all renderers run for only one of SLOWDOWN turns. @returns ends it */
async function slowDown(system: CDPSession): Promise<() => void> {
	const { processInfo } = await system.send('SystemInfo.getProcessInfo');
	const renderers = processInfo.filter(({ type }) => type === 'renderer').map(({ id }) => id);
	const signal = (name: 'SIGSTOP' | 'SIGCONT'): void => {
		for (const id of renderers) {
			try {
				process.kill(id, name);
			} catch {
				// It has ended.
			}
		}
	};
	let turn = 0;
	const timer = setInterval(() => signal(turn++ % SLOWDOWN === 0 ? 'SIGCONT' : 'SIGSTOP'), TURN_MS);
	return () => {
		clearInterval(timer);
		signal('SIGCONT');
	};
}
