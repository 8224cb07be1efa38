// Tests that a wrapped command stays intact when the terminal's width changes.
import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import { screen, useSite } from '../support/site.ts';
import { PHONE, showPane } from '../support/touch.ts';
import { waitForPage } from '../support/waits.ts';

const site = useSite().withoutMotion();
const LINE = `: ${Array.from({ length: 14 }, (_, i) => `word${i}`).join('-')}`;

const joined = async (page: Page): Promise<string> => (await screen(page, 'mgr1')).replace(/\s/g, '');
const prompts = (...lines: string[]): string => lines.map((line) => `root@mgr1$${line}`.replace(/\s/g, '')).join('');

async function showTerminal(page: Page): Promise<void> {
	await showPane(page, 'terminal');
	await page.locator('.xterm-screen').waitFor();
}

it('a wrapped command stays intact after a reload on a phone, in the past, and in a wider window', async () => {
	const page = await site.open('#/lesson/first-swarm', PHONE);
	await showTerminal(page);
	await expect.poll(() => joined(page)).toBe(prompts(''));
	await page.evaluate(async (keys) => {
		for (const key of keys) await window.swarmlab.type(key);
	}, `${LINE}\r${LINE}`);
	await expect.poll(() => joined(page)).toBe(prompts(LINE, LINE));
	expect((await screen(page, 'mgr1')).split('\n').length).toBeGreaterThan(4);

	await page.reload();
	await waitForPage(page);
	await showTerminal(page);
	await expect.poll(() => joined(page)).toBe(prompts(LINE, LINE));
	await site.picture(page, 'widths-reloaded');

	await page.setViewportSize({ width: 1440, height: 900 });
	await expect.poll(() => screen(page, 'mgr1')).toBe(`root@mgr1 $ ${LINE}\nroot@mgr1 $ ${LINE}`);
	await page.evaluate(() => window.swarmlab.type('\x15: later\r'));
	await expect.poll(() => joined(page)).toBe(prompts(LINE, ': later', ''));
	await page.getByRole('button', { name: /^Undo/ }).click();
	await expect.poll(() => joined(page)).toBe(prompts(LINE, ''));
});
