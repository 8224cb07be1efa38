// Tests choosing every fault in a machine's menu by keyboard, and entering custom values for faults.
import type { BrowserContextOptions, Locator, Page } from 'playwright';
import { describe, expect, it } from 'vitest';
import { breaking as t } from '../../../src/languages/en/cluster/breaking.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { breaking as zh } from '../../../src/languages/zh-CN/cluster/breaking.ts';
import { isFocused, startSandbox, useSite } from '../support/site.ts';
import { PHONE, showPane } from '../support/touch.ts';
import { pauseClock, waitForAnimations, waitForLayout, waitVirtual } from '../support/waits.ts';

const site = useSite().withoutMotion();

async function sandbox(options: BrowserContextOptions = {}): Promise<Page> {
	const page = await site.open('#/sandbox', options);
	await startSandbox(page, 3, 1);
	return page;
}

async function raft(): Promise<Page> {
	const page = await sandbox();
	await page.locator('[role=tab][data-name=raft]').click();
	await page.waitForSelector('.focus [data-role=leader]');
	await waitForAnimations(page);
	return page;
}

async function hurry(page: Page, ms: number): Promise<void> {
	await page.evaluate(() => window.swarmlab.speed(25));
	await waitVirtual(page, ms);
	await page.evaluate(() => window.swarmlab.speed(1));
}

const faults = (page: Page): Promise<string[]> =>
	page.evaluate(async () =>
		(await window.swarmlab.recording()).inputs.flatMap((input) => (input.type === 'fault' ? [input.text] : []))
	);
const broken = (page: Page): Locator => page.locator('[data-key=B]');

/**
 * Opens the menu of a diagram element (`mark`), and chooses items by keyboard.
 * @param ways the arrow keys to cycle through until the element has the focus
 */
async function chooseByKeys(
	page: Page,
	mark: Locator,
	ways: readonly string[],
	rows: readonly string[]
): Promise<void> {
	// The diagram is a single tab stop that remembers its last focused mark. Arrow keys move between marks.
	await page.locator('.focus svg[role=toolbar][data-drawing]').focus();
	for (let i = 0; !(await isFocused(mark)); i++) {
		expect(i).toBeLessThan(30);
		await page.keyboard.press(ways[i % ways.length]!);
	}
	await page.keyboard.press('Shift+F10');
	const focused = page.locator('[role=menuitem]:focus');
	for (const row of rows) {
		const wanted = page.getByRole('menuitem', { name: row, exact: false });
		await wanted.waitFor();
		const count = await page.getByRole('menuitem').count();
		for (let i = 0; !(await focused.textContent())!.includes(row); i++) {
			expect(i, row).toBeLessThan(count);
			await page.keyboard.press('ArrowDown');
		}
		await page.keyboard.press('Enter');
	}
}

describe('with the keyboard alone', () => {
	it('the menu injects each fault, and the fault list repairs it', async () => {
		const page = await raft();
		const worker = page.locator('.focus [data-mark="worker wrk1"]');
		/** The menu items to choose, and the resulting fault. Dialogs are confirmed with their default values. */
		const ways: readonly (readonly [rows: readonly string[], fault: string, hasDialog?: true])[] = [
			[[en.fault.stop], 'stop wrk1'],
			[[t.others, t.kill], 'kill wrk1'],
			[[en.fault.powerOff], 'power off wrk1'],
			[[t.others, en.fault.pause], 'pause wrk1'],
			[[en.fault.partition], 'partition wrk1'],
			[[t.others, en.fault.offline], 'internet off'],
			[[t.others, t.links, t.lossOf.raft], 'drop raft 50%', true],
			[[t.others, t.links, t.lossOf.call], 'drop call 50%', true],
			[[t.others, t.links, 'mgr1', t.loss(30)], 'drop wrk1-mgr1 30%'],
			[[t.others, t.links, 'mgr1', t.delay(200)], 'delay wrk1-mgr1 200ms'],
			[[t.others, t.links, 'mgr1', t.cut], 'cut wrk1-mgr1'],
			[[t.others, t.more, t.port['443']], 'block wrk1 443'],
			[[t.others, t.more, t.disk], 'fill disk wrk1'],
			[[t.others, t.more, t.otherClock], 'clock wrk1 -6h', true],
			[[t.others, t.more, t.registrySlow], 'registry slow'],
			[[t.others, t.more, t.registryOff], 'registry off']
		];
		for (const [rows, fault, hasDialog] of ways) {
			await chooseByKeys(page, worker, ['ArrowDown'], []);
			for (const name of rows) await page.getByRole('menuitem', { name }).press('Enter');
			if (hasDialog) {
				await page.waitForSelector('dialog[open] input:focus');
				await page.keyboard.press('Enter');
			}
			await expect.poll(async () => (await faults(page)).at(-1)).toBe(fault);
			await expect.poll(() => broken(page).textContent(), { message: fault }).toBe('1');
			// Shortcuts are ignored until the menu or dialog has closed, which it does once the simulation has confirmed the fault.
			await page.locator('[role=menu], dialog[open]').waitFor({ state: 'detached' });
			await page.focus('#diagram');
			await page.keyboard.press('Alt+b');
			const repair = page.getByRole('dialog', { name: t.broken }).getByRole('button', { name: t.repair }).first();
			await repair.focus();
			await page.keyboard.press('Enter');
			await expect.poll(() => broken(page).count(), { message: fault }).toBe(0);
		}
		expect(await faults(page)).toHaveLength(2 * ways.length);
	});

	it("a task's menu says why it's there, types its logs command, and has its faults in a submenu and as letter shortcuts", async () => {
		const page = await sandbox();
		await page.evaluate(() =>
			window.swarmlab.run('docker service create --detach --name web --constraint node.hostname==mgr1 nginx', {
				node: 'mgr1'
			})
		);
		const running = page.locator('#diagram [data-task][aria-label*="web.1"]').first();
		await running.waitFor();
		await hurry(page, 10_000);
		await chooseByKeys(page, running, ['ArrowRight'], [t.look.whyHere('mgr1')]);
		const row = (name: string) =>
			page.locator(`.focus [data-mark^=node][data-machine=${name}]`).getAttribute('aria-label');
		await expect.poll(() => row('mgr1')).toContain('the only suitable node');
		expect(await row('wrk1')).toContain('needs node.hostname == mgr1');
		expect(await page.locator('.focus [data-task]').getAttribute('data-state')).toBe('pending');
		await page.keyboard.press('Escape');
		await expect.poll(() => running.getAttribute('data-state')).toBe('running');
		await chooseByKeys(page, running, ['ArrowRight'], [t.look.rows.logs]);
		await expect
			.poll(() => page.evaluate(() => window.swarmlab.screen('mgr1')))
			.toMatch(/docker service logs[^]*web\.1\.\w+@/);
		// Pause, or the killed task would be replaced while its menu is being opened again.
		await pauseClock(page);
		await chooseByKeys(page, running, ['ArrowRight'], [t.breakIt, en.fault.killTask]);
		await expect.poll(() => faults(page)).toEqual(['kill task web.1']);
		await page.getByRole('menu').waitFor({ state: 'detached' });
		await running.click();
		await page.waitForSelector('[role=menuitem]:focus');
		await page.keyboard.press('z');
		await expect.poll(() => faults(page)).toEqual(['kill task web.1', 'pause mgr1']);
	});
});

it('with a finger, a failed request leads to its cause, a waiting task to its error, and a machine to its terminal', async () => {
	const page = await sandbox(PHONE);
	const run = (command: string, node = 'mgr1'): Promise<unknown> =>
		page.evaluate(([line, on]) => window.swarmlab.run(line!, { node: on! }), [command, node]);
	await run(
		'docker service create -d --name web -p 80:80 --mount src=site,dst=/usr/share/nginx/html --constraint node.hostname==wrk1 nginx'
	);
	await hurry(page, 20_000);
	await run('echo mine > /var/lib/docker/volumes/site/_data/index.html', 'wrk1');
	await run('visitors 80 --every 2s --expect mine');
	await run('docker service update -d --constraint-rm node.hostname==wrk1 --constraint-add node.hostname==mgr2 web');
	await hurry(page, 30_000);
	await showPane(page, 'diagram');
	// Later events (the task starting, requests failing) must not replace this explanation.
	await expect
		.poll(() => page.locator('#explanation').textContent())
		.toContain('web.1 started empty on mgr2, and left 2 files on wrk1');
	// Pause, because the requests' marks move, and a tap only presses what it began on.
	await pauseClock(page);
	await waitForLayout(page);
	await page.locator('.focus [data-mark^=visit]').last().tap();
	await expect.poll(() => page.getByRole('menuitem').first().textContent()).toContain('docker service update');
	await page.getByRole('menuitem', { name: 'started empty' }).waitFor();
	await page.keyboard.press('Escape');

	await page.evaluate(() => window.swarmlab.play());
	await run('docker service create -d --name stuck --constraint node.labels.db==yes nginx');
	const pending = page.locator('.focus [data-task][data-state=pending]');
	await pending.waitFor();
	await waitForLayout(page);
	await pending.tap();
	await page.getByRole('menuitem', { name: t.look.rows.error }).tap();
	await expect.poll(() => page.evaluate(() => window.swarmlab.screen('mgr1'))).toContain('no suitable node');

	await showPane(page, 'diagram');
	await page.locator('.focus [data-machine=wrk1][data-mark^=node]').tap({ position: { x: 20, y: 20 } });
	await page.getByRole('menuitem', { name: en.fault.terminal }).tap();
	await page.locator('[role=tab][data-machine=wrk1][aria-selected=true]').waitFor();
});

describe('a custom fault value', () => {
	async function openLinkMenu(page: Page): Promise<void> {
		await page.locator('.focus [data-mark="manager mgr1"]').click();
		for (const name of [t.others, t.links, 'mgr2']) await page.getByRole('menuitem', { name }).click();
	}

	it("is typed with its unit or set by a slider, and the dialog explains the command's limits", async () => {
		const page = await raft();
		await openLinkMenu(page);
		await page.getByRole('menuitem', { name: t.otherDelay }).click();
		const dialog = page.getByRole('dialog', { name: t.value.title.delay });
		await dialog.getByRole('textbox').fill('350');
		await site.picture(page, 'fault-delay');
		expect(await dialog.locator('code').textContent()).toBe('fault delay mgr1-mgr2 350ms');
		await dialog.getByRole('radio', { name: 's', exact: true }).click();
		await dialog.getByRole('textbox').fill('3');
		await page.keyboard.press('Enter');
		await expect.poll(() => faults(page)).toEqual(['delay mgr1-mgr2 3s']);
		await dialog.waitFor({ state: 'detached' });

		await openLinkMenu(page);
		await page.getByRole('menuitem', { name: t.otherLoss }).click();
		const loss = page.getByRole('dialog', { name: t.value.title.loss });
		const field = loss.getByRole('textbox');
		await field.fill('101');
		await page.keyboard.press('Enter');
		expect(await field.getAttribute('aria-invalid')).toBe('true');
		expect(await loss.locator('.error').textContent()).toContain(t.value.range(0, 100, true));
		expect(await faults(page)).toHaveLength(1);
		// The slider also works by keyboard.
		await loss.getByRole('slider').focus();
		await page.keyboard.press('Home');
		await page.keyboard.press('ArrowRight');
		expect(await field.inputValue()).toBe('1');
		await field.fill('12,5');
		await loss.getByRole('button', { name: t.value.cause }).click();
		await expect.poll(() => faults(page)).toEqual(['delay mgr1-mgr2 3s', 'drop mgr1-mgr2 12.5%']);
	});

	it('is chosen with a finger from a sheet that a long press opens, in Chinese', async () => {
		const page = await sandbox({ ...PHONE, locale: 'zh-CN' });
		await showPane(page, 'diagram');
		const worker = page.locator('.focus [data-machine=wrk1]').first();
		const touch = await page.context().newCDPSession(page);
		const { x, y } = (await worker.boundingBox())!;
		await touch.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x: x + 20, y: y + 20 }] });
		const sheet = page.getByRole('menu');
		await sheet.waitFor();
		await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
		const corner = () => sheet.boundingBox().then((box) => [box!.x, Math.round(box!.y + box!.height)]);
		await expect.poll(corner).toEqual([0, PHONE.viewport.height]);
		await page.getByRole('menuitem', { name: zh.others }).tap();
		await page.getByRole('menuitem', { name: zh.more }).tap();
		await page.getByRole('menuitem', { name: zh.registryOther }).tap();
		const dialog = page.getByRole('dialog', { name: zh.value.title.registry });
		const slider = (await dialog.getByRole('slider').boundingBox())!;
		await page.touchscreen.tap(slider.x + slider.width / 4, slider.y + slider.height / 2);
		await site.picture(page, 'fault-registry-phone');
		const times = Number(await dialog.getByRole('textbox').inputValue());
		expect(times).toBeGreaterThan(10);
		expect(times).toBeLessThan(45);
		await dialog.getByRole('button', { name: zh.value.cause }).tap();
		await expect.poll(() => faults(page)).toEqual([`registry slow ${times}x`]);
		await broken(page).tap();
		await expect
			.poll(() => page.getByRole('dialog', { name: zh.broken }).textContent())
			.toContain(`下载镜像的时间是平时的 ${times} 倍`);
	});
});
