// Tests the timeline on phones and tablets.
import type { Page } from 'playwright';
import { describe, expect, it } from 'vitest';
import { timeMachine } from '../../../src/languages/en/page/time-machine.ts';
import { screen, startSandbox, useSite } from '../support/site.ts';
import { centre, dragFinger, PHONE, TABLET } from '../support/touch.ts';
import { pauseClock, waitForFrames, waitForLayout, waitVirtual } from '../support/waits.ts';
import { openExtra } from '../support/workspace.ts';
import { byTier } from '../../support/tiers.ts';

const site = useSite().withoutMotion();

const bar = (page: Page) => page.getByRole('slider', { name: timeMachine.slider });
const told = (page: Page): Promise<string | null> => bar(page).getAttribute('aria-valuetext');
const now = (page: Page): Promise<number> => page.evaluate(() => window.swarmlab.now);
const isPast = (page: Page, wanted: boolean) =>
	expect.poll(() => page.locator('#time .past').count()).toBe(wanted ? 1 : 0);

/** Starts a sandbox, creates a service, and powers off a worker. */
async function busySandbox(page: Page): Promise<void> {
	await startSandbox(page, 1, 1);
	await openExtra(page, 'timeline');
	await page.evaluate(() => window.swarmlab.speed(20));
	await page.evaluate(() =>
		window.swarmlab.run('docker service create --detach --name web --replicas 3 nginx', { node: 'mgr1' })
	);
	await waitVirtual(page, 15_000);
	await page.evaluate(() => window.swarmlab.fault('power off wrk1'));
	await waitVirtual(page, 2000);
	await page.evaluate(() => window.swarmlab.speed(1));
	await waitForLayout(page);
}

const DEVICES = Object.entries({ phone: PHONE, ...byTier({}, { tablet: TABLET }) });

describe.each(DEVICES)('the timeline on a %s', (device, options) => {
	it('follows a drag, and has buttons to return to the present, to undo and to redo', async () => {
		const page = await site.open('#/sandbox', options);
		await busySandbox(page);
		const end = await now(page);
		const box = (await bar(page).boundingBox())!;
		expect(box.width).toBeGreaterThan(240);
		const y = box.y + box.height / 2;
		const at = (share: number) => ({ x: box.x + box.width * share, y });
		await dragFinger(page, at(0.3), at(0.2), at(0.1), at(0.04));
		await isPast(page, true);
		// On phones, the timeline must not move during the drag.
		if (device === 'phone') expect(await bar(page).boundingBox()).toEqual(box);
		await expect.poll(() => now(page)).toBeLessThan(end / 6);
		await expect.poll(() => screen(page, 'mgr1')).not.toContain('service create');
		await site.picture(page, `fingers-${device}-past`);
		const early = await now(page);
		// Drag the other way, with some vertical jitter.
		await dragFinger(page, at(0.04), { ...at(0.12), y: y + 4 }, { ...at(0.2), y: y - 4 });
		await expect.poll(() => now(page)).toBeGreaterThan(early);
		await page.getByRole('button', { name: timeMachine.toNow }).first().tap();
		await isPast(page, false);
		await waitVirtual(page, 300);
		expect(await now(page)).toBeGreaterThan(end);

		const faults = page.locator('.timeline .fault');
		await expect.poll(() => faults.count()).toBe(1);
		await page.getByRole('button', { name: timeMachine.undo }).tap();
		await expect.poll(() => faults.count()).toBe(0);
		await site.picture(page, `fingers-${device}-undone`);
		await page.getByRole('button', { name: timeMachine.redo }).tap();
		await expect.poll(() => faults.count()).toBe(1);
	});

	it('jumps to a tapped command or fault, even if the tap is slightly off, but lets a drag stop beside it', async () => {
		const page = await site.open('#/sandbox', options);
		await busySandbox(page);
		// Pause, so that the timeline's marks stop moving.
		await pauseClock(page);
		await waitForFrames(page);
		for (const [mark, text] of [
			['power off', /wrk1/],
			['service create', /service create/]
		] as const) {
			const { x, y } = await centre(page.locator('.timeline path', { hasText: mark }));
			await page.touchscreen.tap(x + 10, y - 8);
			await isPast(page, true);
			await expect.poll(() => told(page)).toMatch(text);
		}
		const commandAt = await now(page);
		const { x, y } = await centre(page.locator('.timeline path', { hasText: 'service create' }));
		await dragFinger(page, { x: x + 40, y }, { x: x + 15, y }, { x: x - 10, y });
		await expect.poll(() => now(page)).toBeLessThan(commandAt);
		await page.getByRole('button', { name: timeMachine.toNow }).first().tap();
		await isPast(page, false);
	});
});
