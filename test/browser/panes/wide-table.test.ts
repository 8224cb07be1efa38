import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import { page as en } from '../../../src/languages/en/page.ts';
import { axe, enterTerminal, prompted, screen, shows, typeLine, useSite } from '../support/site.ts';
import { pauseClock, waitForLayout } from '../support/waits.ts';

const site = useSite().withoutMotion();

it('a terminal widens for a table without breaking a row, shrinks back, and tells the machine its width', async () => {
	const page = await site.open('#/lesson/first-swarm');
	const type = (line: string) => page.evaluate((keys) => window.swarmlab.type(keys, { node: 'mgr1' }), `${line}\r`);
	async function columns(): Promise<number> {
		await type('stty size');
		await shows(page, 'mgr1', /stty size\n\d+ \d+\nroot@mgr1 \$$/);
		return Number(/(\d+)\n.*$/.exec(await screen(page, 'mgr1'))![1]);
	}
	const drawnWidth = () => page.locator('.xterm-screen').evaluate((cells) => cells.getBoundingClientRect().width);
	await prompted(page, 'mgr1');
	const [before, width] = [await columns(), await drawnWidth()];

	await type("clear; printf 'ID       ERROR\\nabc      %0160d' 7; sleep 1; printf '%0110d\\n' 8");
	await shows(page, 'mgr1', /^abc {6}0{159}70{109}8\nroot@mgr1 \$$/m);
	const wide = await columns();
	expect(wide).toBeGreaterThanOrEqual(279);
	expect((await drawnWidth()) / wide).toBeCloseTo(width / before, 1);

	await type('clear');
	await expect.poll(drawnWidth).toBe(width);
	expect(await columns()).toBe(before);
});

const scrolled = (page: Page): Promise<number> => page.locator('.place > .terminal').evaluate((it) => it.scrollLeft);

/** Returns true if a word in the terminal is entirely inside the pane. */
const isInView = (page: Page, word: string): Promise<boolean> =>
	page.locator('.xterm-rows').evaluate((rows, word) => {
		const place = rows.closest('.terminal:not(.xterm)')!.getBoundingClientRect();
		const walker = document.createTreeWalker(rows, NodeFilter.SHOW_TEXT);
		for (let node; (node = walker.nextNode() as Text | null);) {
			const at = node.data.indexOf(word);
			if (at < 0) continue;
			const range = new Range();
			range.setStart(node, at);
			range.setEnd(node, at + word.length);
			const { left, right } = range.getBoundingClientRect();
			if (left >= place.left && right <= place.right) return true;
		}
		return false;
	}, word);

it('names the hidden columns, and scrolls to them with keys, a click and the wheel', async () => {
	const page = await site.open('#/lesson/deep-dive-managers', { viewport: { width: 1366, height: 768 } });
	await enterTerminal(page, 'mgr1');
	// The hint for leaving the terminal is still shown beside six machines' tabs.
	expect(await page.locator('#terminal .leave').innerText()).toBe(en.terminal.leave);
	const cue = page.locator('[data-way=right]');
	expect(await cue.count()).toBe(0);
	// The table gets a row with each restart, so one line fixes the moment at which it's printed.
	await typeLine(page, 'docker service create -d --name web ngnix; sleep 2; clear; docker service ps --no-trunc web');
	await expect.poll(() => cue.innerText()).toMatch(/ERROR.*Shift\+→/s);
	await prompted(page, 'mgr1');
	expect(await isInView(page, 'PORTS')).toBe(false);
	expect(await axe(page)).toEqual([]);

	await page.keyboard.press('Shift+ArrowRight');
	await expect.poll(() => isInView(page, 'ERROR')).toBe(true);
	await page.keyboard.type('x');
	await expect.poll(() => scrolled(page)).toBe(0);
	await shows(page, 'mgr1', /\$ x$/);
	await page.keyboard.press('Backspace');
	// The shell's echo scrolls to the cursor as well.
	await prompted(page, 'mgr1');
	await cue.click();
	await expect.poll(() => isInView(page, 'ERROR')).toBe(true);
	await page.keyboard.press('Shift+ArrowLeft');
	await expect.poll(() => scrolled(page)).toBe(0);
	await page.locator('#terminal .place').hover();
	await page.mouse.wheel(100, 0);
	await expect.poll(() => scrolled(page)).toBe(100);

	// The editor gives the terminal its height back. The prompt must stay in view when the window's height changes.
	// The diagram's height follows its tasks, which keep failing until the clock is paused.
	await pauseClock(page);
	await waitForLayout(page);
	const [terminal, diagram] = await Promise.all(
		['#terminal .place', '#diagram'].map((pane) => page.locator(pane).boundingBox())
	);
	await page.locator('[data-files]').click();
	await page.locator('#editor:focus-within').waitFor();
	await enterTerminal(page, 'mgr1');
	await expect.poll(() => page.locator('#terminal .place').boundingBox()).toEqual(terminal);
	expect(await page.locator('#diagram').boundingBox()).toMatchObject({ y: diagram!.y, height: diagram!.height });
	await page.evaluate(() => window.swarmlab.play());
	await typeLine(page, 'seq 30; docker node ls');
	await expect.poll(() => isInView(page, 'MANAGER STATUS')).toBe(true);
	await prompted(page, 'mgr1');
	for (const height of [640, 900]) {
		await page.setViewportSize({ width: 1366, height });
		await expect.poll(() => page.locator('#terminal .xterm-rows > div').last().innerText()).toContain('root@mgr1');
	}
});

it("scrolls by touch in a phone's terminal, keeps the names in view, and says how many lines follow", async () => {
	const phone = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };
	const page = await site.open('#/lesson/first-swarm', phone);
	const command = page.locator('#lesson .command .body').first();
	await command.tap();
	await page.locator('#lesson .command .check').waitFor();
	await page.locator('#lesson .all-output').tap();
	await expect.poll(() => page.locator('[data-way=down]').innerText()).toMatch(/^\d+ more lines?$/);
	await expect.poll(() => isInView(page, 'Swarm initialized')).toBe(true);
	await page.locator('[data-way=down]').tap();
	await page.locator('[data-way=down]').waitFor({ state: 'detached' });

	await page.evaluate(() => window.swarmlab.type('clear; docker node ls\r'));
	await expect.poll(() => isInView(page, 'Leader')).toBe(true);
	await page.locator('[data-way=left]').tap();
	await page.evaluate(() => window.swarmlab.type('x'));
	// Wait for the echo, which would undo the swipe.
	await shows(page, 'mgr1', /\$ x$/);
	await expect.poll(() => page.locator('[data-way=right]').textContent()).toContain('AVAILABILITY');
	expect(await page.locator('.kept-column').count()).toBe(0);
	const { y } = (await page.locator('#terminal .place').boundingBox())!;
	const finger = await page.context().newCDPSession(page);
	await finger.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x: 370, y: y + 20 }] });
	for (let x = 350; x > 10; x -= 20)
		await finger.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [{ x, y: y + 20 }] });
	await finger.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
	const kept = async (): Promise<string[]> =>
		(await page.locator('.kept-column .cell').allTextContents()).map((text) => text.trim());
	await expect.poll(kept).toEqual(['HOSTNAME', 'mgr1']);

	// An error message wraps even after a wide table, and the page warns about the full-width colon (：).
	await page.evaluate(() => window.swarmlab.type('\x15docker service create -p 7000：7000 nginx\r'));
	await page.locator('.punctuation').waitFor();
	await expect.poll(() => page.locator('.place > .terminal').evaluate((it) => it.scrollWidth - it.clientWidth)).toBe(0);
});
