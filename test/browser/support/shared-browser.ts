import { chromium, type Browser } from 'playwright';
import { inject } from 'vitest';
// Which Chromium the files share.
import type {} from './chromium.ts';
import { byTier, IS_FULL } from '../../tiers.ts';
import { WAIT_TIMEOUT_MS } from './waits.ts';

export type Motion = 'reduce' | 'no-preference';

/** For tests that aren't about what moves: their pages don't spend time on animations, except in a full run. */
export const LITTLE_MOTION = byTier<Motion>('reduce', 'no-preference');

/**
 * Connects to the Chromium that all files share. Its profiles, also those of `newPage`, wait as long as all other tests.
 * Storing the site for offline use costs more than most tests, so they only do it in a full run, or with `serviceWorkers: 'allow'`.
 */
export async function connectToChromium(reducedMotion: Motion = 'no-preference'): Promise<Browser> {
	const browser = await chromium.connect(inject('chromium'));
	const newContext = browser.newContext.bind(browser);
	browser.newContext = async (options = {}) => {
		const context = await newContext({ reducedMotion, ...options });
		context.setDefaultTimeout(WAIT_TIMEOUT_MS);
		// An embedded lab keeps the API, because it has to leave the browser's storage alone by itself.
		if (!IS_FULL && options.serviceWorkers !== 'allow')
			await context.addInitScript(() => {
				if (parent === window) Reflect.deleteProperty(Navigator.prototype, 'serviceWorker');
			});
		return context;
	};
	return browser;
}
