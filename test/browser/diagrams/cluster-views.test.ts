// Tests how the lesson, the terminals and the diagrams work together.
import type { Page } from 'playwright';
import { describe, expect, it } from 'vitest';
import { page as en } from '../../../src/languages/en/page.ts';
import { inTerminal, isFocused, screen, startSandbox, useSite } from '../support/site.ts';
import { PHONE, showPane } from '../support/touch.ts';
import { lookOutFor, waitForLayout, waitForPage, waitForPanes } from '../support/waits.ts';
import { skipStep } from '../support/workspace.ts';
import { byTier } from '../../support/tiers.ts';

const site = useSite().withoutMotion();

const rings = (page: Page): Promise<string[]> =>
	page.evaluate(() => [
		...new Set(
			[...document.querySelectorAll('.focus .pointed-ring')].map(
				(ring) => ring.closest<SVGElement>('[data-mark]')!.dataset['mark']!
			)
		)
	]);

it('hovering over a name in the text or in a terminal highlights its mark', async () => {
	const page = await site.open('#/lesson/first-swarm/lose');
	for (const [name, mark] of [
		['wrk2', /^node /],
		['web', /^service /]
	] as const) {
		await page.locator('#lesson code').getByText(name, { exact: true }).first().hover();
		await expect.poll(() => rings(page)).toContainEqual(expect.stringMatching(mark));
		await page.locator('#lesson h1').hover();
		await expect.poll(() => rings(page)).toEqual([]);
	}

	// A terminal also underlines the name, and the line explains the mark.
	await page.locator('#lesson .ask .pass button').click();
	await page.evaluate(() => window.swarmlab.type('clear; docker service ps web\r', { node: 'mgr1' }));
	await expect.poll(() => screen(page, 'mgr1')).toMatch(/web\.3.*\n[^]*\$$/);
	const row = page.locator('.xterm-rows > div').filter({ hasText: /^[a-z0-9]{12} +web\.2/ });
	const [id] = (await row.textContent())!.split(' ');
	await waitForLayout(page);
	const place = (await row.boundingBox())!;
	const hasExplained = await lookOutFor(page, '.explanation strong', 'web.2 is running on ');
	await page.mouse.move(place.x + 20, place.y + 8);
	await hasExplained();
	await expect.poll(() => rings(page)).toHaveLength(1);
	expect((await rings(page))[0]).toMatch(new RegExp(`^task ${id}`));
	await expect
		.poll(() => row.locator('span', { hasText: id! }).evaluate((span) => getComputedStyle(span).textDecorationLine))
		.toBe('underline');
	await page.locator('#lesson h1').hover();
	await expect.poll(() => rings(page)).toEqual([]);
});

it("shows a step's second diagram after its prediction, and highlights a name in a card by pointer and keyboard", async () => {
	const page = await site.open('#/lesson/access-mesh/cost');
	await page.waitForSelector('[role=tab][data-name=replicas][aria-selected=true]');
	await page.locator('#lesson .ask [data-answers] button').first().click();
	await expect.poll(() => page.locator('.focus [data-of=docker_gwbridge][data-address]').count()).toBe(2);
	const lit = (): Promise<(string | null)[]> =>
		page.locator('.focus [data-pointed]').evaluateAll((all) => all.map((one) => one.getAttribute('data-machine')));
	const cards = page.locator('#lesson .command > .body');
	await cards
		.first()
		.locator('.node')
		.hover({ position: { x: 40, y: 8 } });
	await expect.poll(lit).toEqual(['manager']);
	await page.locator('#lesson h1').hover();
	await expect.poll(lit).toEqual([]);
	await page.keyboard.press('Shift');
	await cards.nth(2).focus();
	await expect.poll(lit).toContain('docker1');
});

describe('terminals', () => {
	it('can be split three ways, closed, selected by a click or by number, and hidden behind the diagram', async () => {
		const page = await site.open('#/sandbox');
		await startSandbox(page, 3, 1);
		const menu = page.getByRole('button', { name: en.terminal.menu });
		const split = page.getByRole('menuitem', { name: en.pane.split });
		await menu.click();
		await split.click();
		await inTerminal(page);
		await page.keyboard.type('echo second\n');
		await expect.poll(() => screen(page, 'mgr2')).toContain('\nsecond');
		await menu.click();
		await split.click();
		await expect.poll(() => page.locator('#terminal .column').count()).toBe(3);
		// The new terminal takes the focus, which would close the menu.
		await inTerminal(page);
		await menu.click();
		expect(await split.isDisabled()).toBe(true);
		await page.locator('#terminal .column .xterm').first().click();
		await expect.poll(() => page.locator('[role=tab][data-machine=mgr1]').getAttribute('aria-selected')).toBe('true');
		await page.getByRole('button', { name: en.pane.closeColumn('mgr2') }).click();
		await expect.poll(() => page.locator('#terminal .column .head span').allTextContents()).toEqual(['mgr1', 'mgr3']);

		await page.focus('#diagram');
		const height = () => page.locator('#diagram').evaluate((element) => element.clientHeight);
		await waitForLayout(page);
		const before = await height();
		await page.keyboard.press('Alt+z');
		await expect.poll(height).toBeGreaterThan(before + 200);
		expect(await page.locator('#terminal').count()).toBe(0);
		await page.keyboard.press('Escape');
		await expect.poll(height).toBe(before);
		await page.keyboard.press('Alt+t');
		await page.keyboard.press('4');
		await expect
			.poll(() => page.evaluate(() => document.activeElement?.getAttribute('aria-label')))
			.toBe(en.terminal.label('wrk1'));
	});
});

it.each(byTier([360], [360, 390]))(
	'a phone of %i px has no button under 44 px, and shows the diagram beside the other panes in landscape',
	async (width) => {
		const page = await site.open('#/lesson/pi-swarm-mode/init', { ...PHONE, viewport: { width, height: 844 } });
		for (const pane of ['terminal', 'diagram', 'lesson'] as const) {
			await showPane(page, pane);
			if (pane === 'terminal') await page.locator('.chips button').first().waitFor();
			await waitForPanes(page);
			// Measure the controls, except for glossary terms in the text, which are only as tall as their line.
			const sizes = await page
				.locator('button:visible:not(.term):not(.jump):not(.skip button), a:visible, input:visible')
				.evaluateAll((elements) =>
					elements.map((element) => {
						const { width: w, height: h } = element.getBoundingClientRect();
						return { w, h, name: element.getAttribute('aria-label') ?? element.textContent };
					})
				);
			const visible = sizes.filter(({ w, h }) => w > 1 && h > 1);
			expect(visible, pane).not.toEqual([]);
			expect(
				visible.filter(({ w, h }) => Math.round(w) < 44 || Math.round(h) < 44),
				pane
			).toEqual([]);
		}

		await page.setViewportSize({ width: 844, height: width });
		await page.waitForSelector('.narrow.landscape');
		await waitForLayout(page);
		const lesson = (await page.locator('#lesson').boundingBox())!;
		expect(lesson.x + lesson.width).toBeLessThanOrEqual((await page.locator('#diagram').boundingBox())!.x);
		await showPane(page, 'terminal');
		expect(await page.locator('#terminal').boundingBox()).toMatchObject({ x: lesson.x, width: lesson.width });
		expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(844);
	}
);

describe('the lesson', () => {
	it('explains a term in place, also by keyboard, and lists all terms', async () => {
		const page = await site.open('#/lesson/pi-swarm-mode/init');
		const word = page.getByRole('button', { name: 'manager', exact: true });
		await word.focus();
		await page.keyboard.press('Enter');
		const popover = page.getByRole('dialog', { name: 'manager' });
		await expect.poll(() => popover.textContent()).toMatch(/decides where to run it.*: 管理节点/s);
		await page.keyboard.press('Escape');
		expect(await popover.count()).toBe(0);
		expect(await isFocused(word)).toBe(true);
		await word.click();
		await popover.getByRole('button', { name: en.term.all }).click();
		await expect.poll(() => page.locator('dialog[open] dt').count()).toBe(16);
	});

	it('highlights the mark that the text points to for four seconds', async () => {
		const page = await site.open('#/lesson/pi-swarm-mode/info');
		await page.locator('#lesson').focus();
		await page.keyboard.press('Alt+h');
		await page.keyboard.press('Alt+h');
		await page.keyboard.press('Alt+2');
		const show = page.getByRole('button', { name: 'Show me' });
		await show.focus();
		// From here on, the page's timers only advance with `runFor`.
		await page.clock.install({ time: 0 });
		await page.clock.pauseAt(3_600_000);
		await page.keyboard.press('Enter');
		await page.clock.runFor(3900);
		await expect.poll(() => rings(page)).toEqual(['node machine pi1']);
		expect(await page.locator('[role=tab][data-name=replicas]').getAttribute('aria-selected')).toBe('true');
		await page.clock.runFor(200);
		await expect.poll(() => rings(page)).toEqual([]);
	});

	it("shows a step's figure until a diagram is chosen, and offers to resume if only the progress is left", async () => {
		const page = await site.open();
		expect(await page.locator('.page > .note').count()).toBe(0);
		await expect.poll(() => page.locator('#diagram .cover .box').count()).toBe(11);
		await page.locator('[role=tab][data-name=replicas]').click();
		await page.waitForSelector('#diagram .cover', { state: 'detached' });

		for (let i = 0; i < 3; i++) await skipStep(page);
		await expect.poll(() => page.locator('h1').textContent()).toBe('Add the second machine');
		// Delete the saved cluster but keep the progress, as an update of the lesson does.
		await page.goto(`${site.origin}/licenses.txt`);
		await page.evaluate(() => {
			for (const key of Object.keys(localStorage))
				if (/\.(world|recording|desk)\./.test(key)) localStorage.removeItem(key);
		});
		await page.goto(`${site.origin}/#/lesson/pi-swarm-mode`);
		await waitForPage(page);
		expect(await page.locator('h1').textContent()).toBe('Replace the proxy');
		expect(await page.locator('.page > .note').textContent()).toContain('"Add the second machine"');
		await page.getByRole('button', { name: en.resume.goOn }).click();
		await expect.poll(() => page.locator('h1').textContent()).toBe('Add the second machine');
		const info = await page.evaluate(() => window.swarmlab.run('docker node ls', { node: 'pi6' }));
		expect(info.stdout).toMatch(/pi6/);
	});

	it('prints every step with its commands and goals, the output and diagram of each completed one, and the answers', async () => {
		const page = await site.open('#/lesson/pi-swarm-mode/five');
		await page.evaluate(() => window.swarmlab.speed(10));
		await page.evaluate(() => window.swarmlab.type('docker service scale whoami=5\r', { node: 'pi6' }));
		await expect.poll(() => screen(page, 'pi6')).toMatch(/whoami scaled to 5\n.*\$$/);
		const loop = 'for i in {1..5}; do curl http://192.168.178.24; done\r';
		await page.evaluate((line) => window.swarmlab.type(line, { node: 'pi6' }), loop);
		await expect.poll(() => screen(page, 'pi6')).toMatch(/done\n(I'm \w+\n){5}.*\$$/);
		await page.evaluate(() => window.swarmlab.speed(1));
		await page.emulateMedia({ media: 'print' });
		await page.waitForSelector('.paper');
		const step = page.locator('.paper section', { hasText: 'Get five different answers' }).first();
		await expect
			.poll(() => step.locator('.command samp').allTextContents())
			.toEqual([expect.stringMatching(/^(I'm \w+\s*){5}$/)]);
		// There's one diagram for each played step that has tasks or nodes, and none for later steps.
		const figures = page.locator('.paper section figure:has(svg)');
		await expect.poll(() => step.locator('figure svg [data-task]').count()).toBeGreaterThanOrEqual(5);
		expect(await step.locator('figcaption').textContent()).toMatch(/whoami/);
		await expect.poll(() => figures.count()).toBeGreaterThan(3);
		expect(await figures.count()).toBeLessThan(9);
		const wide = await page.evaluate(() => [
			document.querySelector('.paper')!.scrollWidth,
			document.querySelector('.paper')!.clientWidth
		]);
		expect(wide[0]).toBe(wide[1]);

		expect(await page.locator('.paper h2').count()).toBe(9 + 1);
		expect(await page.locator('.paper .command').count()).toBeGreaterThanOrEqual(16);
		expect(await page.locator('.paper p.goal').count()).toBe(19);
		expect(await page.locator('.paper .answer').count()).toBe(4);
		expect(await page.locator('.page').isVisible()).toBe(false);
		await page.emulateMedia({ media: 'screen' });
		await expect.poll(() => page.locator('.paper').count()).toBe(0);
	});

	it('is larger on a projector, without overflowing the page', async () => {
		const page = await site.open('?deck=150#/lesson/pi-swarm-mode', { viewport: { width: 1920, height: 1080 } });
		expect(await page.evaluate(() => getComputedStyle(document.documentElement).fontSize)).toBe('24px');
		expect((await page.locator('#lesson').boundingBox())!.width).toBe(624);
		expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(1920);
	});
});
