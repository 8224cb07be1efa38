// Helpers that wait for a condition before a test reads the page or presses a key. Never wait for a fixed time: the worker,
// fonts, lazy code and the next frame can all be late on a busy machine.
import type { Browser, Frame, Page } from 'playwright';

/** The timeout for every wait. It only exists to end a test that hangs, and isn't a performance goal. */
export const WAIT_TIMEOUT_MS = Number(process.env['WAIT_MS'] ?? 90_000);

const SLOWDOWN = Number(process.env['SLOW'] ?? 1);

/** Waits until a page or an embedded lab has its machines. */
export async function waitForMachines(page: Page | Frame): Promise<void> {
	// Poll on a timer, because Playwright's default uses animation frames, which an off-screen iframe doesn't get.
	await page.waitForFunction(() => 'swarmlab' in window, undefined, { polling: 20 });
	await page.evaluate(() => window.swarmlab.ready);
}

/** Waits until a page that was opened or reloaded has its machines, terminals and diagrams. */
export async function waitForPage(page: Page): Promise<void> {
	await waitForMachines(page);
	await waitForPanes(page);
}

/**
 * Waits until the page has followed its address, and the session has finished its replay. Use it after a link, a click or
 * a file has opened a session, because `waitForPage` only waits for a page's first one.
 */
export async function waitForSession(page: Page): Promise<void> {
	await page.waitForSelector('#terminal', { state: 'attached' });
	// Every method of the API that returns a promise waits for the session.
	await page.evaluate(() => window.swarmlab.hash());
	await waitForPanes(page);
}

/** Waits until the terminal and the diagram have content. A page may have only one of them, or none. */
export async function waitForPanes(page: Page): Promise<void> {
	await page.waitForFunction(
		() =>
			!document.getElementById('catching-up') &&
			[
				['#terminal', '.xterm-rows'],
				['#diagram', '.focus > *']
			].every(([pane, content]) => !document.querySelector(pane!) || document.querySelector(`${pane} ${content}`))
	);
}

/**
 * Records an element's text on every change, because polling can miss a short-lived message on a busy machine.
 * @returns a function that returns the texts so far
 */
export async function listenTo(page: Page, selector: string): Promise<() => Promise<string[]>> {
	const texts = await page.locator(selector).evaluateHandle((element) => {
		const said: string[] = [];
		new MutationObserver(() => said.push(element.textContent ?? '')).observe(element, {
			subtree: true,
			childList: true,
			characterData: true
		});
		return said;
	});
	return () => texts.jsonValue();
}

/**
 * Looks out for an element that's only shown for a while. Call this before the action that shows it.
 * @param selector a CSS selector, without Playwright's extensions
 * @returns a function that waits until the element has been there with `text`
 */
export async function lookOutFor(page: Page, selector: string, text = ''): Promise<() => Promise<void>> {
	const sighting = await page.evaluateHandle(
		([wanted, part]) => {
			const state = { isSeen: false };
			new MutationObserver((_, observer) => {
				state.isSeen = [...document.querySelectorAll(wanted)].some((one) => one.textContent.includes(part));
				if (state.isSeen) observer.disconnect();
			}).observe(document, { subtree: true, childList: true, characterData: true, attributes: true });
			return state;
		},
		[selector, text] as const
	);
	return async () => void (await page.waitForFunction(({ isSeen }) => isSeen, sighting));
}

/** Waits for two animation frames, by which time pending scroll events and observer callbacks have been delivered. */
export async function waitForFrames(page: Page): Promise<void> {
	await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
}

/** How many unchanged frames count as a stable layout. Panes resize in several steps, up to four frames apart. */
const STABLE_FRAMES = 12;

/** Waits until the panes have stopped moving, resizing and scrolling. */
export async function waitForLayout(page: Page): Promise<void> {
	await page.evaluate(async (frames) => {
		for (let stable = 0, previous = ''; stable < frames;) {
			await new Promise(requestAnimationFrame);
			const panes = [...document.querySelectorAll('#lesson .scroll, #diagram, #terminal, .xterm-screen')];
			const layout = JSON.stringify(
				panes.map((pane) => [pane.getBoundingClientRect(), pane.scrollTop, pane.scrollHeight])
			);
			stable = layout === previous ? stable + 1 : 0;
			previous = layout;
		}
	}, STABLE_FRAMES);
}

/** Waits until the page has reacted to a new size or theme, and all animations have ended. */
export async function waitForAnimations(page: Page): Promise<void> {
	// The page learns about the change in the next frame and draws it in the one after.
	await waitForFrames(page);
	await page.waitForFunction(() => {
		const isRunning = ({ playState, effect }: Animation): boolean =>
			playState === 'running' && effect?.getComputedTiming().iterations !== Infinity;
		// `getAnimations` doesn't include d3's transitions, which are stored in each element's `__transition`.
		const isMoving = (mark: Element): boolean => '__transition' in mark;
		return !document.getAnimations().some(isRunning) && ![...document.querySelectorAll('#diagram *')].some(isMoving);
	});
}

/** Pauses virtual time, and waits until the page shows the time at which it stopped. */
export async function pauseClock(page: Page): Promise<void> {
	await page.evaluate(() => window.swarmlab.pause());
	await page.waitForSelector(':is(#time, .time-tools, #explanation div)[data-playing=false]', { state: 'attached' });
}

/** Waits until some virtual time has passed. */
export async function waitVirtual(page: Page, ms: number): Promise<void> {
	const end = (await page.evaluate(() => window.swarmlab.now)) + ms;
	await page.waitForFunction((at) => window.swarmlab.now >= at, end);
}

/**
 * Slows down every page that the browser opens by the factor in $SLOW, to find tests that depend on a fast machine. Chromium
 * only throttles a page's main thread, not its workers.
 */
export function throttled(browser: Browser): Browser {
	if (SLOWDOWN === 1) return browser;
	const newContext = browser.newContext.bind(browser);
	browser.newContext = async (options) => {
		const context = await newContext(options);
		const newPage = context.newPage.bind(context);
		context.newPage = async () => {
			const page = await newPage();
			const devtools = await context.newCDPSession(page);
			await devtools.send('Emulation.setCPUThrottlingRate', { rate: SLOWDOWN });
			return page;
		};
		return context;
	};
	return browser;
}
