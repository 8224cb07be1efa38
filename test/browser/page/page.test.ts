// Tests miscellaneous page behaviour. `faultySite` behaves like the real site until a test types one of the commands in `BUGS`.
import { describe, expect, it } from 'vitest';
import { page as en } from '../../../src/languages/en/page.ts';
import { sandbox as sandboxWords } from '../../../src/languages/en/sandbox.ts';
import { page as zhCN } from '../../../src/languages/zh-CN/page.ts';
import { isFocused, startSandbox, useSite } from '../support/site.ts';
import { waitForLayout, waitForPanes } from '../support/waits.ts';
import { chooseLanguage, fromMenu } from '../support/workspace.ts';
import { BUGS, faultySite } from '../support/faulty-site.ts';

const site = useSite(faultySite()).withoutMotion();

describe('the sandbox', () => {
	it('starts from a lesson’s menu, breaks a machine by one key, and leaves the lesson as it was', async () => {
		const page = await site.open();
		await fromMenu(page, en.top.sandbox);
		await page.locator('.go .button').press('Enter');
		await page.waitForSelector('[role=tab][data-machine=wrk2]');
		await waitForPanes(page);

		const mark = page.locator('.focus [data-machine=wrk2]').first();
		await mark.click();
		await page.locator('[role=menu]').waitFor();
		// The first row is "What if…?".
		await page.keyboard.press('ArrowDown');
		await page.keyboard.press('ArrowDown');
		expect(await page.locator('.menu .foot').textContent()).toContain('fault stop wrk2');
		await page.keyboard.press('s');
		await expect
			.poll(() => page.locator('[role=tab][data-machine=wrk2]').getAttribute('aria-label'))
			.toBe('wrk2, down');
		await expect.poll(() => isFocused(mark)).toBe(true);

		await fromMenu(page, en.top.backToLesson);
		await expect.poll(() => page.locator('h1').textContent()).toBe('Replace the proxy');
	});

	it("rejects an invalid number of workers or seed, and explains what's valid", async () => {
		const page = await site.open('#/sandbox');
		await page.click('#sandbox-settings summary');
		const start = page.locator('.go .button');
		await page.fill('#workers', '26');
		await expect.poll(() => page.locator('#workers-text').textContent()).toBe(sandboxWords.start.workersError(25));
		expect(await start.isDisabled()).toBe(true);
		await page.fill('#workers', '25');
		expect(await start.isEnabled()).toBe(true);
		await page.fill('#seed', '1e9');
		expect(await page.locator('#seed-text').textContent()).toBe(sandboxWords.start.seedError);
		expect(await start.isDisabled()).toBe(true);
	});

	it('reports a stopped simulation, and restores its last state', async () => {
		const page = await site.open('#/sandbox');
		await startSandbox(page, 1, 0);
		await page.evaluate((line) => window.swarmlab.type(`${line}\r`, { node: 'mgr1' }), BUGS.throws);
		await expect
			.poll(() => page.locator('.stopped').textContent())
			.toMatch(/stopped at \d\d:\d\d\.\d\. You haven't lost anything/);
	});
});

describe('the page', () => {
	it('resizes the terminal with arrow keys, and resets its size on a double click', async () => {
		const page = await site.open('#/lesson/pi-swarm-mode/version');
		const edge = page.locator('[role=separator][aria-orientation=horizontal]');
		const rows = () => page.locator('.xterm-rows > div').count();
		await page.waitForSelector('.xterm-rows > div');
		await waitForLayout(page);
		const before = await rows();
		const height = Number(await edge.getAttribute('aria-valuenow'));
		await edge.focus();
		for (let i = 0; i < 6; i++) await page.keyboard.press('ArrowDown');
		expect(await edge.getAttribute('aria-valuenow')).toBe(String(height - 6 * 16));
		await expect.poll(rows).toBeLessThan(before);
		await edge.dblclick();
		await expect.poll(rows).toBe(before);
	});

	it('works without browser storage', async () => {
		const context = await site.browser.newContext();
		const page = await context.newPage();
		page.on('pageerror', (error) => site.complaints.push(String(error)));
		await page.addInitScript(() => {
			Object.defineProperty(window, 'localStorage', {
				get: () => {
					throw new DOMException('refused', 'SecurityError');
				}
			});
		});
		await page.goto(site.origin);
		await page.evaluate(() => window.swarmlab.ready);
		await chooseLanguage(page, 'zh-CN');
		await expect.poll(() => page.locator('.page > .note').textContent()).toContain(zhCN.storage.forbidden);
		await context.close();
	});
});
