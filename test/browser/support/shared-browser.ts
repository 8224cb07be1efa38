import { chromium, type Browser } from 'playwright';
import { inject } from 'vitest';
// Declares the type of `inject('chromium')`.
import type {} from './chromium.ts';
import { WAIT_TIMEOUT_MS } from './waits.ts';

export type Motion = 'reduce' | 'no-preference';

/** Makes `readText` return what this page has copied. The browser has only one clipboard, which other test files write to. */
function readOwnCopies(): void {
	const { clipboard } = navigator as Partial<Navigator>;
	if (!clipboard) return;
	const [write, writeText] = [clipboard.write.bind(clipboard), clipboard.writeText.bind(clipboard)];
	let copied = Promise.resolve('');
	const note = (written: Promise<void>, text: () => string | Promise<string>): Promise<void> => {
		const before = copied;
		copied = written.then(text).catch(() => before);
		return written;
	};
	clipboard.write = (items) => note(write(items), async () => (await items[0]!.getType('text/plain')).text());
	clipboard.writeText = (text) => note(writeText(text), () => text);
	clipboard.readText = () => copied;
}

/**
 * Connects to the Chromium that all test files share. Every context, including those from `newPage`, gets our default timeout.
 * Caching the site for offline use is slow, so service workers need `serviceWorkers: 'allow'`.
 */
export async function connectToChromium(reducedMotion: Motion = 'no-preference'): Promise<Browser> {
	const browser = await chromium.connect(inject('chromium'));
	const newContext = browser.newContext.bind(browser);
	browser.newContext = async (options = {}) => {
		const context = await newContext({ reducedMotion, ...options });
		context.setDefaultTimeout(WAIT_TIMEOUT_MS);
		await context.addInitScript(readOwnCopies);
		// Frames keep the service worker API, so that tests can check that an embedded lab doesn't use it.
		if (options.serviceWorkers !== 'allow')
			await context.addInitScript(() => {
				if (parent === window) Reflect.deleteProperty(Navigator.prototype, 'serviceWorker');
			});
		return context;
	};
	return browser;
}
