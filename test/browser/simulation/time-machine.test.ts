// Tests viewing history, undoing and branching, in the sandbox and in lessons.
import type { Page } from 'playwright';
import { describe, expect, it } from 'vitest';
import { page as en } from '../../../src/languages/en/page.ts';
import { branches } from '../../../src/languages/en/branches.ts';
import { share } from '../../../src/languages/en/share.ts';
import { timeMachine } from '../../../src/languages/en/page/time-machine.ts';
import { enterTerminal, prompted, screen, shows, startSandbox, typeLine, useSite } from '../support/site.ts';
import { pauseClock, waitForPage, waitVirtual } from '../support/waits.ts';
import { openExtra } from '../support/workspace.ts';

const site = useSite().withoutMotion();

const bar = (page: Page) => page.getByRole('slider', { name: timeMachine.slider });
const value = (page: Page): Promise<string | null> => bar(page).getAttribute('aria-valuetext');
const now = (page: Page): Promise<number> => page.evaluate(() => window.swarmlab.now);
const isPast = (page: Page, wanted: boolean) =>
	expect.poll(() => page.locator('.clock.past, .time-tools .past').count()).toBe(wanted ? 1 : 0);
const replicas = (page: Page): Promise<string> => page.locator('#diagram [role=tabpanel]').innerText();

/** Opens a sandbox whose history has a new service and a fault. */
async function busySandbox(): Promise<Page> {
	const page = await site.open('#/sandbox', { permissions: ['clipboard-read', 'clipboard-write'] });
	await startSandbox(page, 3, 2);
	await openExtra(page, 'timeline');
	await enterTerminal(page, 'mgr1');
	await page.evaluate(() => window.swarmlab.speed(20));
	await typeLine(page, 'docker service create --detach --name web --replicas 3 nginx');
	await prompted(page, 'mgr1');
	await waitVirtual(page, 8000);
	await typeLine(page, 'docker service scale --detach web=5');
	await prompted(page, 'mgr1');
	await waitVirtual(page, 4000);
	await page.evaluate(() => window.swarmlab.fault('power off wrk1'));
	await waitVirtual(page, 1000);
	await page.evaluate(() => window.swarmlab.speed(1));
	return page;
}

describe('viewing history', () => {
	it('shows the moment to which the timeline is dragged, or the command or fault that is clicked', async () => {
		const page = await busySandbox();
		const before = await screen(page, 'mgr1');
		const box = (await bar(page).boundingBox())!;
		const y = box.y + box.height / 2;
		await page.mouse.move(box.x + box.width * 0.2, y);
		await page.mouse.down();
		await page.mouse.move(box.x + 14, y, { steps: 4 });
		await page.mouse.up();
		await isPast(page, true);
		await expect.poll(() => replicas(page)).not.toContain('web.1');
		await expect.poll(() => screen(page, 'mgr1')).not.toContain('service create');
		expect(await page.locator('#terminal').innerText()).toContain(timeMachine.branches);
		await page.getByRole('button', { name: timeMachine.toNow }).first().click();
		await isPast(page, false);
		await expect.poll(() => replicas(page)).toContain('web.1');
		await expect.poll(() => screen(page, 'mgr1')).toBe(before);
		// Playback resumes in the present.
		await waitVirtual(page, 300);

		// Pause, so that the timeline's marks stop moving.
		await pauseClock(page);
		const mark = async (hasText: string): Promise<void> => {
			const box = (await page.locator('.timeline path', { hasText }).boundingBox())!;
			await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
		};
		await mark('service create');
		await expect.poll(() => value(page)).toMatch(/docker service create/);
		await expect.poll(() => replicas(page)).not.toContain('web.5');
		await mark('power off');
		await expect.poll(() => value(page)).toMatch(/wrk1/);
		const at = await now(page);
		await page.locator('#time').focus();
		await page.keyboard.press('Alt+,');
		await expect.poll(() => now(page)).toBeLessThan(at);
		await isPast(page, true);
	});

	it('works with the keyboard alone: event by event, by seconds, to the start, to now, and by playing', async () => {
		const page = await busySandbox();
		await pauseClock(page);
		await bar(page).focus();
		const end = await now(page);
		await page.keyboard.press('ArrowLeft');
		await isPast(page, true);
		await expect.poll(() => now(page)).toBeLessThan(end);
		const second = await now(page);
		await page.keyboard.press('Shift+ArrowLeft');
		await expect.poll(() => now(page)).toBe(second - 10_000);
		await page.keyboard.press('Home');
		await expect.poll(() => now(page)).toBe(0);
		await page.keyboard.press('End');
		await isPast(page, false);
		await page.locator('#time').focus();
		const told = new Set<string | null>();
		for (let i = 0; i < 5; i++) {
			const last = await value(page);
			await page.keyboard.press('Alt+,');
			await expect.poll(() => value(page)).not.toBe(last);
			told.add(await value(page));
		}
		expect(told.size).toBe(5);
		const back = await now(page);
		await page.keyboard.press('Alt+.');
		await expect.poll(() => now(page)).toBeGreaterThanOrEqual(back);
		await page.keyboard.press('Escape');
		await isPast(page, false);

		// Playing history ends in the present, where time goes on.
		await page.evaluate(() => window.swarmlab.play());
		await waitVirtual(page, 200);
		await bar(page).focus();
		await page.keyboard.press('ArrowLeft');
		await isPast(page, true);
		await page.getByRole('button', { name: en.time.play }).click();
		await isPast(page, false);
		await waitVirtual(page, 200);
	});

	it("shows a lesson's goals as they were at the selected moment", async () => {
		const page = await site.open('#/lesson/first-swarm/service');
		await openExtra(page, 'timeline');
		await page.evaluate(() => window.swarmlab.run('docker service create --detach --name web nginx', { node: 'mgr1' }));
		await expect.poll(() => page.locator('#lesson li[data-reached]').count()).toBe(1);
		await bar(page).focus();
		await page.keyboard.press('Home');
		await expect.poll(() => page.locator('#lesson li[data-reached]').count()).toBe(0);
		await page.keyboard.press('End');
		await expect.poll(() => page.locator('#lesson li[data-reached]').count()).toBe(1);
	});
});

describe('changing the past', () => {
	it('begins a branch with the first key that is typed there, and keeps the old one', async () => {
		const page = await busySandbox();
		await bar(page).focus();
		await page.keyboard.press('Home');
		await isPast(page, true);
		await enterTerminal(page, 'mgr1');
		await typeLine(page, 'docker service create --detach --name api nginx');
		await prompted(page, 'mgr1');
		await isPast(page, false);
		await expect.poll(() => replicas(page)).toContain('api.1');
		expect(await replicas(page)).not.toContain('web.1');
		await page.getByRole('button', { name: timeMachine.open(2) }).click();
		const dialog = page.getByRole('dialog', { name: branches.title });
		const table = dialog.getByRole('table');
		await expect.poll(() => table.innerText()).toMatch(/api\s+doesn't exist\s+\d of 1/);
		await dialog.getByRole('radio', { name: branches.ends }).click();
		await expect.poll(() => table.innerText()).toMatch(/web\s+\d of 5.*\s+doesn't exist/);
		expect(await dialog.locator('.words').innerText()).toContain('web has');
		await dialog.getByRole('button', { name: branches.goOn }).click();
		await expect.poll(() => replicas(page)).toContain('web.1');
		expect(await replicas(page)).not.toContain('api.1');
	});

	it('undoes a command from a terminal, redoes it by button and by key, and undoes everything with the button', async () => {
		const page = await busySandbox();
		await typeLine(page, 'docker service rm web');
		await prompted(page, 'mgr1');
		await expect.poll(() => replicas(page)).not.toContain('web.1');
		await typeLine(page, 'undo');
		await expect.poll(() => replicas(page)).toContain('web.1');
		await isPast(page, false);
		await expect.poll(() => screen(page, 'mgr1')).not.toContain('service rm');
		await page.getByRole('button', { name: timeMachine.redo }).click();
		await expect.poll(() => replicas(page)).not.toContain('web.1');
		await shows(page, 'mgr1', /service rm/);

		const undo = page.getByRole('button', { name: timeMachine.undo });
		const mark = (name: string) => page.locator(`#diagram [data-machine="${name}"]`).first();
		await undo.click();
		await expect.poll(() => replicas(page)).toContain('web.1');
		await page.getByRole('button', { name: timeMachine.redo }).waitFor();
		await page.locator('#diagram').focus();
		// With Shift, browsers report the key as a capital letter.
		await page.keyboard.press('Control+Shift+Z');
		await expect.poll(() => replicas(page)).not.toContain('web.1');
		await undo.click();
		await expect.poll(() => replicas(page)).toContain('web.1');
		await undo.click();
		await expect.poll(() => page.locator('.timeline .fault').count()).toBe(0);
		await mark('wrk1').waitFor();
		await undo.click();
		await expect.poll(() => page.locator('.timeline .command').count()).toBe(1);
		await undo.click();
		await expect.poll(() => replicas(page)).not.toContain('web.1');
		await expect.poll(() => undo.isDisabled()).toBe(true);
	});

	it('handles two quick Ctrl+Z presses and a line typed right after them in order', async () => {
		const page = await busySandbox();
		await page.locator('#diagram').focus();
		await page.keyboard.press('Control+z');
		await page.keyboard.press('Control+z');
		await page.evaluate(() => window.swarmlab.type('docker service scale --detach web=2\r', { node: 'mgr1' }));
		await expect
			.poll(() => page.locator('.timeline .command title').allTextContents())
			.toEqual([expect.stringContaining('service create'), expect.stringContaining('web=2')]);
		expect(await page.locator('.timeline .fault').count()).toBe(0);
		await isPast(page, false);
	});

	it('undoes and labels actions that were made while paused, and keeps all branches across a reload', async () => {
		const page = await busySandbox();
		const faults = async (): Promise<string[]> => {
			const { inputs } = await page.evaluate(() => window.swarmlab.recording());
			return inputs.flatMap((input) => (input.type === 'fault' ? input.text : []));
		};
		const undo = page.getByRole('button', { name: timeMachine.undo });
		await pauseClock(page);
		await page.evaluate(() => window.swarmlab.fault('power off wrk2'));
		await page.evaluate(() => window.swarmlab.fault('power off mgr2'));
		await undo.click();
		await page.getByRole('button', { name: timeMachine.open(2) }).waitFor();
		await expect.poll(faults).toEqual(['power off wrk1', 'power off wrk2']);
		await page.evaluate(() => window.swarmlab.fault('power off mgr3'));
		await undo.click();
		await page.getByRole('button', { name: timeMachine.open(3) }).waitFor();
		await Promise.all([
			page.waitForEvent('load'),
			page.evaluate(() => void window.swarmlab.fault('power on wrk1').then(() => location.reload()))
		]);
		await waitForPage(page);
		await expect.poll(faults).toEqual(['power off wrk1', 'power off wrk2', 'power on wrk1']);
		await page.getByRole('button', { name: timeMachine.open(3) }).click();
		const tree = page.getByRole('dialog', { name: branches.title }).getByRole('checkbox');
		await expect
			.poll(() => tree.evaluateAll((boxes) => boxes.map((box) => box.getAttribute('aria-label')?.split(': ')[1])))
			.toEqual(['power off mgr2', 'power off mgr3', 'power on wrk1']);
	});
});

it('shares a moment with a note', async () => {
	const page = await busySandbox();
	const mark = (await page.locator('.timeline path', { hasText: 'service create' }).boundingBox())!;
	await page.mouse.click(mark.x + mark.width / 2, mark.y + mark.height / 2);
	await isPast(page, true);
	const at = await now(page);
	await page.getByRole('button', { name: en.top.share }).click();
	await page.getByLabel(share.note).fill('look here');
	await page.getByRole('button', { name: share.copy }).click();
	await expect.poll(() => page.getByRole('dialog', { name: en.top.share }).textContent()).toContain('Link copied');
	const link = await page.evaluate(() => navigator.clipboard.readText());
	const other = await site.open(link.slice(link.indexOf('#')));
	await isPast(other, true);
	expect(await now(other)).toBe(at);
	expect(await other.locator('.page > .note').innerText()).toContain('look here');
	await other.getByRole('button', { name: timeMachine.toNow }).first().click();
	await expect.poll(() => now(other)).toBeGreaterThan(at);
});
