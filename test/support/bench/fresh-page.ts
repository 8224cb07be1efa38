import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser, CDPSession, Page } from 'playwright';
import { KEEP_NAMES } from '../static-site.ts';
import { withoutOffline } from './whole-lesson.ts';

/** Slowdown factor. DevTools can't throttle a worker, so we repeatedly suspend the whole process instead. */
const SLOWDOWN = 4;
const TURN_MS = 4;
/** Time for a new browser profile's processes to start, so that they don't compete with the page for the CPU. */
const SETTLE_MS = 1000;

/** A measurement at full speed, and on a slow machine with a slow connection. */
export interface Pair {
	fast: number;
	slow: number;
}

export interface FreshPage {
	page: Page;
	/** DevTools sessions for the page (`own`) and the whole browser (`system`). */
	own: CDPSession;
	system: CDPSession;
}

/**
 * Runs `measure` in a new browser profile without a service worker.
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
 * Evaluates an expression in the page, and returns it as a number, or 0. This uses DevTools directly, because Playwright's
 * overhead would distort measurements on a slow page.
 */
export async function ask(page: CDPSession, expression: string): Promise<number> {
	const { result } = await page.send('Runtime.evaluate', { expression });
	return Number(result.value ?? 0);
}

/** Polls an expression until it isn't 0, and returns its value. */
export async function until(page: CDPSession, expression: string): Promise<number> {
	const begun = performance.now();
	for (;;) {
		const value = await ask(page, expression);
		if (value > 0) return value;
		if (performance.now() - begun > 60_000) throw new Error(`the page never came to ${expression}`);
		await sleep(20);
	}
}

/** Lets the renderers run for only one in SLOWDOWN time slices. @returns a function that stops the throttling */
async function slowDown(system: CDPSession): Promise<() => void> {
	const { processInfo } = await system.send('SystemInfo.getProcessInfo');
	const renderers = processInfo.filter(({ type }) => type === 'renderer').map(({ id }) => id);
	const signal = (name: 'SIGSTOP' | 'SIGCONT'): void => {
		for (const id of renderers) {
			try {
				process.kill(id, name);
			} catch {
				// The process has already exited.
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
