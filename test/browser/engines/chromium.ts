import { chromium, type Page } from 'playwright';
import { inject } from 'vitest';
import type { Visitor } from './visitor.ts';
import { throttled } from '../support/waits.ts';

/** Opens a fresh profile in the Chromium that all tests share. */
export async function startChromium(): Promise<Visitor> {
	const browser = throttled(await chromium.connect(inject('chromium')));
	const page: Page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
	return {
		open: async (url) => void (await page.goto(url)),
		reload: async () => void (await page.reload()),
		ask: (question, ...args) =>
			// Send the function as text, as in the other browsers.
			page.evaluate(`(${String(question)})(...${JSON.stringify(args)})`),
		click: (selector, frame) =>
			(frame === undefined ? page : page.frameLocator(frame)).locator(selector).first().click(),
		async type(text) {
			for (const key of text) await page.keyboard.press(key === '\n' ? 'Enter' : key === ' ' ? 'Space' : key);
		},
		picture: () => page.screenshot(),
		close: () => browser.close()
	};
}
