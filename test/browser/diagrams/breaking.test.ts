// Tests injecting and repairing faults with the mouse, the keyboard and touch.
import type { BrowserContextOptions, Locator, Page } from 'playwright';
import { describe, expect, it } from 'vitest';
import { breaking as t } from '../../../src/languages/en/cluster/breaking.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { startSandbox, useSite } from '../support/site.ts';
import { dragFinger, PHONE, showPane } from '../support/touch.ts';
import { waitForAnimations } from '../support/waits.ts';
import { chooseDiagram, fromMore } from '../support/workspace.ts';

const site = useSite().withoutMotion();

async function raft(options: BrowserContextOptions = {}): Promise<Page> {
	const page = await site.open('#/sandbox', options);
	await startSandbox(page, 3, 2);
	if (options.hasTouch) {
		await showPane(page, 'diagram');
		await chooseDiagram(page, 'raft');
	} else await page.locator('[role=tab][data-name=raft]').click();
	await page.waitForSelector('.focus [data-role=leader]');
	await waitForAnimations(page);
	return page;
}

/** Returns the faults in the session's recording so far. */
const faults = (page: Page): Promise<string[]> =>
	page.evaluate(async () =>
		(await window.swarmlab.recording()).inputs.flatMap((input) => (input.type === 'fault' ? [input.text] : []))
	);

const manager = (page: Page, name: string): Locator => page.locator(`.focus [data-mark="manager ${name}"]`);

/** Returns a horizontal line between the first row and the second. It starts left of the rows. */
async function lineBelowFirst(page: Page): Promise<[{ x: number; y: number }, { x: number; y: number }]> {
	const { x, y, width, height } = (await manager(page, 'mgr1').boundingBox())!;
	return [
		{ x: x - 10, y: y + height + 1 },
		{ x: x + width - 20, y: y + height + 2 }
	];
}

const broken = (page: Page): Locator => page.locator('[data-key=B]');

/** Clicks a machine to open its menu, and then clicks the items with the given texts. */
async function choose(page: Page, machine: string, ...rows: string[]): Promise<void> {
	await page.locator(`.focus [data-machine=${machine}]`).first().click();
	for (const name of rows) await page.getByRole('menuitem', { name, exact: false }).click();
}

describe('the network', () => {
	it('is cut by a line drawn with the mouse once the sides are confirmed, or by sides chosen with the keyboard', async () => {
		const page = await raft();
		const [from, to] = await lineBelowFirst(page);
		await page.mouse.move(from.x, from.y);
		await page.mouse.down();
		await page.mouse.move((from.x + to.x) / 2, to.y, { steps: 4 });
		await page.waitForSelector('.over .cut');
		await page.mouse.move(to.x, to.y, { steps: 4 });
		await page.mouse.up();
		const dialog = page.getByRole('dialog', { name: t.sides });
		await dialog.waitFor();
		await site.picture(page, 'breaking-line');
		expect(await dialog.locator('dd').allTextContents()).toEqual(['mgr1', 'mgr2, mgr3, wrk1, wrk2']);
		expect(await faults(page)).toEqual([]);
		// Cancel this partition.
		await page.keyboard.press('Escape');
		await dialog.waitFor({ state: 'detached' });
		await fromMore(page, en.fault.cutTool);
		await page.getByText(t.cutHint).waitFor();
		await page.mouse.move(from.x, from.y);
		await page.mouse.down();
		await page.mouse.move(to.x, to.y, { steps: 4 });
		await page.mouse.up();
		await dialog.waitFor();
		await page.keyboard.press('Enter');
		await page.waitForSelector('.focus [data-side=B]');
		expect(await faults(page)).toEqual(['partition mgr1 | mgr2 mgr3 wrk1 wrk2']);

		await page.evaluate(() => window.swarmlab.fault('heal'));
		await page.waitForSelector('.focus [data-side=B]', { state: 'detached' });
		// The diagram is a single tab stop, and arrow keys move between its marks.
		await page.locator('.focus svg[role=toolbar][data-drawing]').focus();
		const here = (): Promise<string | null> =>
			page.evaluate(() => document.activeElement!.getAttribute('data-machine'));
		for (let i = 0; (await here()) !== 'mgr2'; i++) {
			expect(i).toBeLessThan(12);
			await page.keyboard.press('ArrowDown');
		}
		await page.keyboard.press('Shift+F10');
		await page.waitForSelector('[role=menu]');
		await page.keyboard.press('n');
		const chooser = page.getByRole('dialog', { name: t.choose });
		await chooser.waitFor();
		expect(await chooser.getByRole('checkbox', { name: 'mgr2' }).isChecked()).toBe(true);
		await chooser.getByRole('checkbox', { name: 'wrk1' }).focus();
		await page.keyboard.press('Space');
		await chooser.getByRole('button', { name: t.doSplit }).focus();
		await page.keyboard.press('Enter');
		await expect.poll(async () => (await faults(page)).at(-1)).toBe('partition mgr2 wrk1 | mgr1 mgr3 wrk2');
	});

	it('is cut with a finger, by drawing a line or by picking the sides', async () => {
		const page = await raft(PHONE);
		await fromMore(page, en.fault.cutTool);
		await page.getByText(t.cutHint).waitFor();
		const [from, to] = await lineBelowFirst(page);
		await dragFinger(page, from, { x: (from.x + to.x) / 2, y: from.y }, to);
		const dialog = page.getByRole('dialog', { name: t.sides });
		await dialog.waitFor();
		await site.picture(page, 'breaking-finger');
		await dialog.getByRole('button', { name: t.doSplit }).tap();
		await page.waitForSelector('.focus [data-side=B]');
		expect(await faults(page)).toEqual(['partition mgr1 | mgr2 mgr3 wrk1 wrk2']);

		await broken(page).tap();
		await page.getByRole('dialog', { name: t.broken }).getByRole('button', { name: t.repair }).first().tap();
		await expect.poll(() => broken(page).count()).toBe(0);

		await page.locator('.focus [data-machine=wrk1]').first().tap();
		for (const name of [t.others, t.split]) await page.getByRole('menuitem', { name }).tap();
		const chooser = page.getByRole('dialog', { name: t.choose });
		await chooser.getByText('mgr3').first().tap();
		await site.picture(page, 'fault-sides-phone');
		await chooser.getByRole('button', { name: t.doSplit }).tap();
		await expect.poll(async () => (await faults(page)).at(-1)).toBe('partition mgr3 wrk1 | mgr1 mgr2 wrk2');
	});
});

it('the connection between two managers can be delayed, made lossy and cut, and then has a mark', async () => {
	const page = await raft();
	const link = page.locator('.focus [data-link="mgr1 mgr2"]');
	const menu = page.getByRole('menu', { name: t.link('mgr1', 'mgr2') });
	await choose(page, 'mgr1', t.others, t.links, 'mgr2', t.delay(200));
	for (const row of [t.loss(30), t.cut]) {
		await link.locator('circle').first().click();
		await menu.getByRole('menuitem', { name: row }).click();
		await menu.waitFor({ state: 'detached' });
	}
	await expect.poll(() => faults(page)).toEqual(['delay mgr1-mgr2 200ms', 'drop mgr1-mgr2 30%', 'cut mgr1-mgr2']);
	await expect.poll(() => link.getAttribute('class')).toContain('cut');
	await site.picture(page, 'breaking-link');
	await link.locator('circle').first().click();
	// The item that repairs the fault is listed first.
	expect(await menu.getByRole('menuitem').first().textContent()).toContain(t.healLink);
	await page.keyboard.press('Enter');
	await expect.poll(() => link.count()).toBe(0);
	await expect.poll(() => broken(page).count()).toBe(0);
});

it("a machine's menu breaks disks, clocks, ports and registries, and the fault list repairs them", async () => {
	const page = await raft();
	await choose(page, 'wrk1', t.others, t.more, t.disk);
	await page.waitForSelector('.focus [data-mark="worker wrk1"] .trouble');
	expect(await page.locator('.focus [data-mark="worker wrk1"]').getAttribute('aria-label')).toContain('disk full');
	await choose(page, 'wrk1', t.others, t.more);
	// A menu that's opened before the simulation has confirmed the previous fault must stay open.
	await page.getByRole('menuitem', { name: t.clockBack }).evaluate(async (row: HTMLElement) => {
		row.click();
		for (const type of ['pointerdown', 'click']) {
			document.querySelector('.focus [data-machine=wrk1]')!.dispatchEvent(new PointerEvent(type, { bubbles: true }));
			await Promise.resolve();
		}
	});
	await expect.poll(() => broken(page).textContent()).toBe('2');
	for (const name of [t.others, t.more, t.port['7946']]) await page.getByRole('menuitem', { name }).click();
	await choose(page, 'wrk1', t.others, t.more, t.registrySlow);
	await choose(page, 'mgr1', t.others, t.links, 'mgr3', t.loss(80));
	await expect
		.poll(() => faults(page))
		.toEqual(['fill disk wrk1', 'clock wrk1 -2h', 'block wrk1 7946', 'registry slow', 'drop mgr1-mgr3 80%']);
	await expect.poll(() => broken(page).textContent()).toBe('5');
	await page.getByRole('menu').waitFor({ state: 'detached' });

	// The menu lists each fault's repair above the remaining faults.
	await page.locator('.focus [data-machine=wrk1]').first().click();
	await page.getByRole('menu').waitFor();
	const rows = await page.getByRole('menuitem').allTextContents();
	const at = (text: string): number => rows.findIndex((row) => row.includes(text));
	expect(at(t.undo.disk)).toBeGreaterThan(0);
	expect(at(t.undo.clock)).toBeLessThan(at(en.fault.stop));
	await site.picture(page, 'breaking-menu');
	await page.getByRole('menuitem', { name: t.undo.disk }).click();
	await expect.poll(() => broken(page).textContent()).toBe('4');
	// Shortcuts are ignored until the menu has closed, which it does once the simulation has confirmed the repair.
	await page.getByRole('menu').waitFor({ state: 'detached' });

	// The fault list has a shortcut, and also appears in the text version.
	await page.focus('#diagram');
	await page.keyboard.press('Alt+b');
	const list = page.getByRole('dialog', { name: t.broken });
	await list.getByRole('button', { name: t.repairThis('Port 7946 on wrk1 is blocked') }).click();
	await expect.poll(() => list.locator('li').count()).toBe(3);
	await site.picture(page, 'breaking-list');
	await page.keyboard.press('Escape');
	await page.focus('#diagram');
	await page.keyboard.press('Alt+x');
	await expect.poll(() => page.locator('.focus .broken li').count()).toBe(3);
	await page.locator('.focus .broken').getByRole('button', { name: t.repairAll }).click();
	await expect.poll(() => broken(page).count()).toBe(0);
	expect((await faults(page)).slice(-3)).toEqual(['empty disk wrk1', 'unblock wrk1 7946', 'repair']);
});
