// Tests the time bar: pausing, stepping, changing the speed, and the timeline.
import type { Page } from 'playwright';
import { describe, expect, it } from 'vitest';
import { page as en } from '../../../src/languages/en/page.ts';
import { waitVirtual } from '../support/waits.ts';
import { enterTerminal, prompted, shows, startSandbox, typeLine, useSite } from '../support/site.ts';
import { openExtra } from '../support/workspace.ts';
import { advanceWorkerClock } from '../support/worker.ts';

const site = useSite();

const now = (page: Page): Promise<number> => page.evaluate(() => window.swarmlab.now);

async function sandbox(): Promise<Page> {
	const page = await site.open('#/sandbox');
	await startSandbox(page, 3, 2);
	await openExtra(page, 'timeline');
	return page;
}

describe('the clock', () => {
	it('stops while paused, still lets you type, advances event by event, and resumes with Play', async () => {
		const page = await sandbox();
		await page.getByRole('button', { name: 'Pause' }).click();
		await expect.poll(() => page.locator('.clock span').textContent()).toBe('paused');
		const then = await now(page);
		await enterTerminal(page, 'mgr1');
		await page.keyboard.type('echo typed while');
		await shows(page, 'mgr1', /echo typed while$/);
		expect(await advanceWorkerClock(page, 700)).toBe(then);
		expect(await now(page)).toBe(then);

		let seen = then;
		for (let i = 0; i < 3; i++) {
			await page.getByRole('button', { name: en.time.step }).click();
			await expect.poll(() => now(page)).toBeGreaterThan(seen);
			seen = await now(page);
		}
		await page.locator('#time').focus();
		await page.keyboard.press('Alt+.');
		await expect.poll(() => now(page)).toBeGreaterThan(seen);
		expect(await page.locator('.clock span').textContent()).toBe('paused');
		await page.getByRole('button', { name: 'Play' }).click();
		await waitVirtual(page, 200);
	});

	// This only checks that time advances at each speed. test/app/simulation/worker/driver.test.ts checks the exact rate.
	it('runs at speeds from 0.1 to 100, chosen by mouse or keyboard', async () => {
		const page = await sandbox();
		for (const speed of [0.1, 100, 1]) {
			await page.locator('.controls .speed').click();
			await page.locator('.controls .marks button', { hasText: new RegExp(`^${speed}$`) }).click();
			await page.keyboard.press('Escape');
			// The button shows the speed that the simulation reports.
			await expect.poll(() => page.locator('.controls .speed').textContent()).toContain(`${speed}×`);
			await waitVirtual(page, 200 * speed);
		}

		await page.locator('.controls .speed').focus();
		await page.keyboard.press('Enter');
		await page.keyboard.press('ArrowRight');
		await expect.poll(() => page.locator('#speed').getAttribute('aria-valuetext')).toBe('2×');
		await page.keyboard.press('End');
		await expect.poll(() => page.locator('.controls .speed').textContent()).toContain('100×');
		await page.keyboard.press('Escape');
		expect(await page.evaluate(() => document.activeElement?.classList.contains('speed'))).toBe(true);
	});
});

describe('the timeline', () => {
	it('shows terms, ticks of events, commands and faults', async () => {
		const page = await sandbox();
		const ticks = () =>
			page
				.locator('.timeline .ticks')
				.getAttribute('d')
				.then((path) => path?.match(/M/g)?.length ?? 0);
		await expect.poll(() => page.locator('.timeline .reign').count()).toBe(1);
		const before = await ticks();
		await enterTerminal(page, 'mgr1');
		await typeLine(page, 'docker service create --detach --name web --replicas 3 nginx:alpine');
		await expect
			.poll(() => page.locator('.timeline .command title').allTextContents())
			.toEqual([expect.stringMatching(/^\d\d:\d\d\.\d .*docker service create/)]);
		await expect.poll(ticks).toBeGreaterThan(before);
		await prompted(page, 'mgr1');
		await waitVirtual(page, 1500);
		await page.evaluate(() => window.swarmlab.fault('stop wrk1'));
		await expect
			.poll(() => page.locator('.timeline .fault title').allTextContents())
			.toEqual([expect.stringContaining('stop wrk1')]);
		await expect
			.poll(() => page.locator('#timeline-summary').textContent())
			.toMatch(/mgr1 is the leader in term \d+\. So far, there have been 1 command and 1 fault\./);
	});

	it('numbers the steps of a lesson', async () => {
		const page = await site.open('#/lesson/pi-swarm-mode/before');
		await openExtra(page, 'timeline');
		await waitVirtual(page, 1500);
		await page.getByRole('button', { name: /^Next: / }).click();
		await expect.poll(() => page.locator('.timeline .step text').allTextContents()).toContain('2');
	});
});
