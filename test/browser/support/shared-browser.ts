import { chromium, type Browser } from 'playwright';
import { inject } from 'vitest';
// Declares the type of `inject('chromium')`.
import type {} from './chromium.ts';
import { WAIT_TIMEOUT_MS } from './waits.ts';

export type Motion = 'reduce' | 'no-preference';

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
		// Frames keep the service worker API, so that tests can check that an embedded lab doesn't use it.
		if (options.serviceWorkers !== 'allow')
			await context.addInitScript(() => {
				if (parent === window) Reflect.deleteProperty(Navigator.prototype, 'serviceWorker');
			});
		return context;
	};
	return browser;
}
