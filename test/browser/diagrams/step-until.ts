import type { Page } from 'playwright';
import { expect } from 'vitest';
import { waitForFrames } from '../support/waits.ts';

/**
 * Advances a paused simulation event by event, until `isReached` returns true. Unlike a running clock, this stops at the
 * same point however busy the machine is.
 */
export async function stepUntil(page: Page, isReached: () => Promise<boolean>): Promise<void> {
	await page.locator('#diagram').focus();
	const step = async (): Promise<boolean> => {
		await page.keyboard.press('Alt+.');
		// The worker answers in order, so the step's events have arrived after this call.
		await page.evaluate(() => window.swarmlab.hash());
		await waitForFrames(page);
		return isReached();
	};
	await expect.poll(step, { interval: 1 }).toBe(true);
}
