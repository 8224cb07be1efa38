import { text as streamText } from 'node:stream/consumers';
import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Browser, BrowserContextOptions, ConsoleMessage, Download, Locator, Page } from 'playwright';
import { afterAll, afterEach, beforeAll, expect, type TestContext } from 'vitest';
// Declares the type of window.swarmlab for all browser tests.
import type {} from '../../../src/app/api/window-swarmlab.ts';
import { serveStatic, type StaticSite } from '../../support/static-site.ts';
import { waitForPanes, waitForPage, throttled, waitForAnimations } from './waits.ts';
import { connectToChromium, type Motion } from './shared-browser.ts';

/** The folder of the built site. Set $SWARMLAB_DIST to override it. */
export const DIST = resolve(process.env['SWARMLAB_DIST'] ?? 'dist');
/** The folder for screenshots. */
export const OUTPUT = resolve('test/output/browser');

/** The timeout for setup, in which some test files build their own site. */
const BUILD_TIMEOUT_MS = 300_000;

/** Returns true for console errors and warnings, except for xterm.js's warning about a busy machine. */
export const isComplaint = (message: ConsoleMessage): boolean =>
	['error', 'warning'].includes(message.type()) &&
	!/^task queue exceeded allotted deadline by \d+ms$/.test(message.text());

/**
 * A static server for the built site, and a browser to visit it. A test fails on any console error or warning, missing file, or
 * request to another origin.
 */
export class Site {
	browser!: Browser;
	served!: StaticSite;
	/** Errors collected during the current test. A test that causes one on purpose has to remove it. */
	complaints: string[] = [];

	reducedMotion: Motion = 'no-preference';

	/** Turns on reduced motion to save time. Use it unless the file tests animations. */
	withoutMotion(): this {
		this.reducedMotion = 'reduce';
		return this;
	}

	get origin(): string {
		return this.served.origin;
	}

	/** Opens a fragment such as '#/sandbox' in a fresh browser profile, and waits until the page is ready. */
	open(hash = '#/lesson/pi-swarm-mode', options: BrowserContextOptions = {}): Promise<Page> {
		return this.visit(this.complaints, hash, options);
	}

	/** Like `open`, but collects errors in `complaints`, so that concurrent tests can keep theirs apart. */
	async visit(complaints: string[], hash = '', options: BrowserContextOptions = {}): Promise<Page> {
		const context = await this.browser.newContext({
			viewport: { width: 1440, height: 900 },
			locale: 'en-US',
			...options
		});
		context.on('request', (request) => {
			const { origin, protocol } = new URL(request.url());
			if (origin !== this.origin && !['blob:', 'data:'].includes(protocol))
				complaints.push(`off the origin: ${request.url()}`);
		});
		// Disable the service worker, or each page would cache the whole site. ../loading/offline.test.ts covers caching.
		await context.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, 'serviceWorker'));
		const page = await context.newPage();
		page.on('console', (message) => {
			if (isComplaint(message)) complaints.push(`console: ${message.text()}`);
		});
		page.on('pageerror', (error) => complaints.push(`thrown: ${error.stack ?? String(error)}`));
		page.on('response', (response) => {
			if (response.status() >= 400) complaints.push(`${response.status()}: ${response.url()}`);
		});
		await page.goto(`${this.origin}/${hash}`);
		await waitForPage(page);
		return page;
	}

	readonly picture = picture;
}

/** Takes a screenshot, but only with PICTURES=1, because there are hundreds. */
export async function picture(target: Page | Locator, name: string): Promise<void> {
	if (process.env['PICTURES']) await saveScreenshot(target, name);
}

async function saveScreenshot(target: Page | Locator, name: string): Promise<void> {
	await target.screenshot({ path: join(OUTPUT, `${name}.png`) });
}

/**
 * Serves the site for a test file, and cleans up after each test. Call it at the top level. `prepare` returns the folder to serve.
 */
export function useSite(prepare: () => Promise<string> | string = builtSite): Site {
	const site = serveSite(prepare);
	afterEach(async ({ task }) => {
		for (const context of site.browser?.contexts() ?? []) {
			if (task.result?.state === 'fail') {
				for (const page of context.pages()) await saveScreenshot(page, failed(task.name));
			}
			await context.close();
		}
		const told = site.complaints;
		site.complaints = [];
		expect(told).toEqual([]);
	});
	return site;
}

/** Like `useSite`, but without cleanup after each test. Concurrent tests use it, and open their pages with `beside`. */
export function serveSite(prepare: () => Promise<string> | string = builtSite): Site {
	const site = new Site();
	beforeAll(async () => {
		site.served = await serveStatic(await prepare());
		site.browser = throttled(await connectToChromium(site.reducedMotion));
	}, BUILD_TIMEOUT_MS);
	afterAll(async () => {
		await site.browser?.close();
		site.served?.close();
	});
	return site;
}

/** Opens a page for a concurrent test, and closes it when the test ends. */
export async function beside(
	site: Site,
	{ task, expect, onTestFinished }: TestContext,
	hash: string,
	options: BrowserContextOptions
): Promise<Page> {
	const complaints: string[] = [];
	const page = await site.visit(complaints, hash, options);
	onTestFinished(async () => {
		if (task.result?.state === 'fail') await saveScreenshot(page, failed(task.name));
		await page.context().close();
		expect(complaints).toEqual([]);
	});
	return page;
}

const failed = (test: string): string => `failed ${test.slice(0, 80).replace(/[^\p{L}\d]+/gu, '-')}`;

function builtSite(): string {
	if (!existsSync(join(DIST, 'index.html'))) throw new Error(`${DIST} is not built: npm run build`);
	return DIST;
}

/** Returns the visible text of a machine's terminal, by default the active one. */
export function screen(page: Page, node?: string): Promise<string> {
	return page.evaluate((name) => window.swarmlab.screen(name), node);
}

/** Waits until a machine's terminal shows `text`. */
export async function shows(page: Page, node: string, text: string | RegExp): Promise<void> {
	const polled = expect.poll(() => screen(page, node));
	await (typeof text === 'string' ? polled.toContain(text) : polled.toMatch(text));
}

/** Waits until a machine's terminal ends with an empty prompt. */
export async function prompted(page: Page, node: string): Promise<void> {
	await shows(page, node, new RegExp(`root@${node} \\$$`));
}

/** Returns a machine's tab. If it has none, as in a large cluster's puzzle, opens the menu and returns its row. */
export async function machineEntry(page: Page, node: string): Promise<Locator> {
	const tab = page.locator(`[role=tab][data-machine=${node}]`);
	const menu = page.locator('#terminal [data-more-machines]');
	await tab.or(menu).first().waitFor();
	if ((await tab.count()) > 0) return tab;
	await menu.click();
	return page.locator(`[data-menu-machine=${node}]`);
}

/** Shows a machine's terminal and puts the focus into it. */
export async function enterTerminal(page: Page, node: string): Promise<void> {
	await (await machineEntry(page, node)).click();
	await page.waitForSelector(`[role=tab][data-machine=${node}][aria-selected=true]`);
	await inTerminal(page);
}

/** Waits until a terminal has the focus. */
export async function inTerminal(page: Page): Promise<void> {
	await page.waitForFunction(() => document.activeElement?.closest('.xterm') != null);
}

/**
 * Types a line into the terminal that has the focus. Waits for it to appear before pressing Enter, so that `prompted` can't
 * mistake the current prompt for the one after the command.
 */
export async function typeLine(page: Page, line: string): Promise<void> {
	await inTerminal(page);
	// Insert the whole line at once, because each key press is a round trip to the browser.
	await page.keyboard.insertText(line);
	await page.waitForFunction(
		(typed) => window.swarmlab.screen().replace(/\s/g, '').endsWith(typed),
		line.replace(/\s/g, '')
	);
	await page.keyboard.press('Enter');
}

/** Fills in the sandbox's settings form, and starts the cluster. */
export async function startSandbox(page: Page, managers: 1 | 3 | 5 | 7, workers: number): Promise<void> {
	await page.locator('#sandbox-settings').evaluate((settings: HTMLDetailsElement) => (settings.open = true));
	await page.locator(`input[name=managers][value="${managers}"]`).check({ force: true });
	if (workers <= 5) {
		await page
			.locator('button[role=radio]')
			.filter({ hasText: new RegExp(`^${workers}$`) })
			.click();
	} else await page.locator('#workers').fill(String(workers));
	await page.locator('.go .button').click();
	await page.waitForSelector(`[role=tab][data-machine=mgr${managers}]`);
	await waitForPanes(page);
	await prompted(page, 'mgr1');
}

/** Presses Tab (or Shift+Tab) until `target` has the focus, and returns the number of presses. */
export async function tabTo(
	page: Page,
	target: Locator,
	key: 'Tab' | 'Shift+Tab' = 'Tab',
	limit = 90
): Promise<number> {
	let presses = 0;
	if (key === 'Tab') {
		// Press the expected number of times first, because checking the focus after each press is slow.
		for (const expected = await stopsBefore(target); presses < expected; presses++) await page.keyboard.press(key);
	}
	for (; presses <= limit; presses++) {
		if (await isFocused(target)) return presses;
		await page.keyboard.press(key);
	}
	throw new Error(`${limit} times ${key} did not lead to ${String(target)}`);
}

/** Counts the tab stops from the focused element to `target`. Returns 0 if `target` comes first. */
async function stopsBefore(target: Locator): Promise<number> {
	if ((await target.count()) === 0) return 0;
	return target.first().evaluate((element) => {
		const places = [...document.querySelectorAll<HTMLElement>('a[href], button, input, textarea, [tabindex]')].filter(
			(place) =>
				place.tabIndex >= 0 && !place.matches(':disabled') && !place.closest('[inert]') && place.checkVisibility()
		);
		const from = document.activeElement ?? document.body;
		const after = places.findIndex((place) => from.compareDocumentPosition(place) & Node.DOCUMENT_POSITION_FOLLOWING);
		return Math.max(0, places.indexOf(element as HTMLElement) - after + 1);
	});
}

export async function isFocused(target: Locator): Promise<boolean> {
	return (await target.count()) > 0 && (await target.first().evaluate((element) => element === document.activeElement));
}

let axeSource: string | undefined;

/** Returns axe-core's serious and critical violations, each with its rule and element. */
export async function axe(page: Page): Promise<string[]> {
	// Let colour transitions finish before checking contrast. Reduced motion keeps the simulation from starting new ones.
	const wasReduced = await page.evaluate(() => matchMedia('(prefers-reduced-motion: reduce)').matches);
	await page.emulateMedia({ reducedMotion: 'reduce' });
	await waitForAnimations(page);
	axeSource ??= readFileSync('node_modules/axe-core/axe.min.js', 'utf8');
	if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axeSource);
	const found = await page.evaluate(async () => {
		interface Violation {
			id: string;
			impact: string;
			nodes: { html: string; failureSummary: string }[];
		}
		interface Axe {
			_audit: { rules: { id: string; impact: string }[] };
			run(options: object): Promise<{ violations: Violation[] }>;
		}
		const { axe } = window as unknown as { axe: Axe };
		// Skip axe's minor and moderate rules, because they can't produce a serious violation.
		const mild = axe._audit.rules.filter(({ impact }) => impact === 'minor' || impact === 'moderate');
		const rules = Object.fromEntries(mild.map(({ id }) => [id, { enabled: false }]));
		const { violations } = await axe.run({ resultTypes: ['violations'], rules });
		return violations
			.filter(({ impact }) => impact === 'serious' || impact === 'critical')
			.flatMap(({ id, nodes }) =>
				nodes.map(({ html, failureSummary }) => `${id}: ${html.slice(0, 200)}\n${failureSummary}`)
			);
	});
	if (!wasReduced) await page.emulateMedia({ reducedMotion: 'no-preference' });
	return found;
}

/** Reads a download as a stream, because `download.path()` isn't available with the shared, remote Chromium. */
export async function textOf(download: Download): Promise<string> {
	return streamText(await download.createReadStream());
}
