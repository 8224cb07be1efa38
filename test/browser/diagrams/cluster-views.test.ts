// Tests how the lesson, the terminals and the diagrams work together.
import type { BrowserContextOptions, Page } from 'playwright';
import { describe, expect, it } from 'vitest';
import { page as en } from '../../../src/languages/en/page.ts';
import { inTerminal, isFocused, screen, useSite } from '../support/site.ts';
import { showPane } from '../support/touch.ts';
import { waitForPanes, waitForPage } from '../support/waits.ts';
import { skipStep } from '../support/workspace.ts';
import { byTier } from '../../support/tiers.ts';

const site = useSite();

/** Opens a sandbox with three managers, three workers and a service with three running tasks. */
async function sandbox(options: BrowserContextOptions = {}): Promise<Page> {
	const page = await site.open('#/sandbox', options);
	await page.click('.go .button');
	await page.waitForSelector('.xterm-rows');
	await waitForPanes(page);
	await page.evaluate(async () => {
		window.swarmlab.speed(10);
		await window.swarmlab.run('docker service create --detach --name web --replicas 3 nginx:alpine', { node: 'mgr1' });
	});
	const listed = () => page.evaluate(() => window.swarmlab.run('docker service ls', { node: 'mgr1' }));
	await expect.poll(async () => (await listed()).stdout).toContain('3/3');
	await page.evaluate(() => window.swarmlab.speed(1));
	return page;
}

const rings = (page: Page): Promise<string[]> =>
	page.evaluate(() => [
		...new Set(
			[...document.querySelectorAll('.focus .pointed-ring')].map(
				(ring) => ring.closest<SVGElement>('[data-mark]')!.dataset['mark']!
			)
		)
	]);

const NAMES = [
	['first-swarm/lose', 'wrk2', /^node /],
	['access-discovery/ping', 'my-web', /^service /]
] as const;

it.each(NAMES.slice(0, byTier(1, 2)))(
	'%s: hovering over %s in the text highlights it in the diagram',
	async (step, name, mark) => {
		const page = await site.open(`#/lesson/${step}`);
		await page.waitForSelector('.xterm-rows');
		await page.evaluate(() => window.swarmlab.ready);
		await waitForPanes(page);
		await page.locator('#lesson code').getByText(name, { exact: true }).first().hover();
		await expect.poll(() => rings(page)).toContainEqual(expect.stringMatching(mark));
		await page.locator('#lesson h1').hover();
		await expect.poll(() => rings(page)).toEqual([]);
	}
);

it(
	"shows a step's second diagram after its prediction, and highlights a name in a card by pointer and keyboard",
	{ tags: 'full' },
	async () => {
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
	}
);

it("shows a step's figure in the diagram pane until a diagram is chosen", { tags: 'full' }, async () => {
	const page = await site.open('#/lesson/pi-swarm-mode/before');
	await expect.poll(() => page.locator('#diagram .cover .box').count()).toBe(11);
	await page.locator('[role=tab][data-name=replicas]').click();
	await page.waitForSelector('#diagram .cover', { state: 'detached' });
});

describe('terminals', () => {
	it('can be split up to three ways, activated by a click, and closed', async () => {
		const page = await sandbox();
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
		await menu.click();
		expect(await split.isDisabled()).toBe(true);
		await page.locator('#terminal .column .xterm').first().click();
		await expect.poll(() => page.locator('[role=tab][data-machine=mgr1]').getAttribute('aria-selected')).toBe('true');
		await page.getByRole('button', { name: en.pane.closeColumn('mgr2') }).click();
		await expect.poll(() => page.locator('#terminal .column .head span').allTextContents()).toEqual(['mgr1', 'mgr3']);
	});

	it(
		'can be maximized by shortcut like the diagram, restored with Esc, and selected by number',
		{ tags: 'full' },
		async () => {
			const page = await sandbox();
			await page.focus('#diagram');
			const height = () => page.locator('#diagram').evaluate((element) => element.clientHeight);
			const before = await height();
			await page.keyboard.press('Alt+z');
			await expect.poll(height).toBeGreaterThan(before + 200);
			expect(await page.locator('#terminal').count()).toBe(0);
			await page.keyboard.press('Escape');
			await expect.poll(height).toBe(before);
			await page.keyboard.press('Alt+t');
			await page.keyboard.press('5');
			await expect
				.poll(() => page.evaluate(() => document.activeElement?.getAttribute('aria-label')))
				.toBe(en.terminal.label('wrk2'));
		}
	);

	it('underline the name under the pointer, and highlight and explain its mark', { tags: 'full' }, async () => {
		const page = await sandbox();
		await page.evaluate(() => window.swarmlab.type('docker service ps web\r', { node: 'mgr1' }));
		await expect.poll(() => screen(page, 'mgr1')).toMatch(/web\.3.*\n[^]*\$$/);
		const row = page.locator('.xterm-rows > div').filter({ hasText: /^[a-z0-9]{12} +web\.2/ });
		const [id] = (await row.textContent())!.split(' ');
		const place = (await row.boundingBox())!;
		await page.mouse.move(place.x + 20, place.y + 8);
		await expect.poll(() => page.locator('.explanation strong').textContent()).toMatch(/^web\.2 is running on /);
		await expect.poll(() => rings(page)).toHaveLength(1);
		expect((await rings(page))[0]).toMatch(new RegExp(`^task ${id}`));
		await expect
			.poll(() => row.locator('span', { hasText: id! }).evaluate((span) => getComputedStyle(span).textDecorationLine))
			.toBe('underline');
		await page.mouse.move(700, 200);
		await expect.poll(() => rings(page)).toEqual([]);
	});
});

describe('a phone', { tags: 'full' }, () => {
	const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true } as const;

	it("opens a machine's menu as a bottom sheet on the first tap, or on a long press", async () => {
		const page = await sandbox(phone);
		await showPane(page, 'diagram');
		const mark = page.locator('.focus [data-machine=wrk1][data-mark^=node]');
		await mark.tap({ position: { x: 20, y: 20 } });
		await page.getByRole('menuitem', { name: en.fault.terminal }).waitFor();
		await page.keyboard.press('Escape');
		await page.locator('[role=menu]').waitFor({ state: 'detached' });
		const box = (await mark.boundingBox())!;
		const touch = await page.context().newCDPSession(page);
		const at = { x: box.x + 20, y: box.y + 20 };
		await touch.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [at] });
		await expect.poll(() => page.locator('[role=menu]').count()).toBe(1);
		await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
		const sheet = async () => {
			const box = (await page.locator('[role=menu]').boundingBox())!;
			return [box.x, Math.round(box.y + box.height)];
		};
		await expect.poll(sheet).toEqual([0, 844]);
		await page.getByRole('menuitem', { name: en.fault.terminal }).tap();
		await expect.poll(() => page.locator('[role=tab][data-machine=wrk1]').getAttribute('aria-selected')).toBe('true');
	});

	it('has no button under 44 px in the lesson, terminal or diagram, at widths of 390 and 360 px', async () => {
		let counted = 0;
		for (const width of [390, 360]) {
			const page = await site.open('#/lesson/pi-swarm-mode/init', { ...phone, viewport: { width, height: 844 } });
			for (const pane of ['lesson', 'terminal', 'diagram'] as const) {
				await showPane(page, pane);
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
				expect(
					visible.filter(({ w, h }) => Math.round(w) < 44 || Math.round(h) < 44),
					`${pane} at ${width}`
				).toEqual([]);
				counted += visible.length;
			}
			await page.context().close();
		}
		console.log(`touch sizes: ${counted} controls`);
		expect(counted).toBeGreaterThan(60);
	});

	it('in landscape shows the diagram beside the lesson or the terminal', async () => {
		const page = await site.open('#/lesson/pi-swarm-mode/init', { ...phone, viewport: { width: 844, height: 390 } });
		const lesson = (await page.locator('#lesson').boundingBox())!;
		expect(await page.locator('#lesson h1').textContent()).toBe('Create a swarm');
		expect(lesson.x + lesson.width).toBeLessThanOrEqual((await page.locator('#diagram').boundingBox())!.x);
		await showPane(page, 'terminal');
		expect(await page.locator('#terminal').boundingBox()).toMatchObject({ x: lesson.x, width: lesson.width });
		expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(844);
	});
});

describe('the lesson', () => {
	it('explains a term in place, also by keyboard, and lists all terms', async () => {
		const page = await site.open('#/lesson/pi-swarm-mode/init');
		const word = page.getByRole('button', { name: 'manager', exact: true });
		await word.focus();
		await page.keyboard.press('Enter');
		const popover = page.getByRole('dialog', { name: 'manager' });
		expect(await popover.textContent()).toMatch(/decides where to run it.*: 管理节点/s);
		await page.keyboard.press('Escape');
		expect(await popover.count()).toBe(0);
		expect(await isFocused(word)).toBe(true);
		await word.click();
		await popover.getByRole('button', { name: en.term.all }).click();
		expect(await page.locator('dialog[open] dt').count()).toBe(16);
	});

	it('highlights the mark that the text points to for four seconds', { tags: 'full' }, async () => {
		const page = await site.open('#/lesson/pi-swarm-mode/join');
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

	it('offers to resume at the last step, and rebuilds the cluster for it', { tags: 'full' }, async () => {
		const page = await site.open();
		expect(await page.locator('.page > .note').count()).toBe(0);
		for (const title of [
			'Check the Docker version',
			'Find the new commands',
			'Create a swarm',
			'Add the second machine'
		]) {
			await skipStep(page);
			await expect.poll(() => page.locator('h1').textContent()).toBe(title);
		}
		await page.goto('about:blank');
		// Delete the saved cluster but keep the progress, as an update of the lesson does.
		await page.goto(`${site.origin}/#/contents`);
		await page.evaluate(() => {
			for (const key of Object.keys(localStorage))
				if (/\.(world|recording|desk)\./.test(key)) localStorage.removeItem(key);
			location.hash = '#/lesson/pi-swarm-mode';
		});
		await page.reload();
		await waitForPage(page);
		expect(await page.locator('h1').textContent()).toBe('Replace the proxy');
		expect(await page.locator('.page > .note').textContent()).toContain('"Add the second machine"');
		await page.getByRole('button', { name: en.resume.goOn }).click();
		await expect.poll(() => page.locator('h1').textContent()).toBe('Add the second machine');
		const info = await page.evaluate(() => window.swarmlab.run('docker node ls', { node: 'pi6' }));
		expect(info.stdout).toMatch(/pi6/);
	});

	it('ignores malformed saved progress', { tags: 'full' }, async () => {
		const page = await site.open();
		await page.evaluate(() => localStorage.setItem('swarmlab.progress.pi-swarm-mode', '{"step":["join"],"done":7}'));
		await page.reload();
		await waitForPage(page);
		expect(await page.locator('.page > .note').count()).toBe(0);
		expect(await page.locator('h1').textContent()).toBe('Replace the proxy');
	});

	it('prints every step with its commands and goals, and the answers at the end', async () => {
		const page = await site.open('#/lesson/pi-swarm-mode/init');
		await page.emulateMedia({ media: 'print' });
		await page.waitForSelector('.paper');
		expect(await page.locator('.paper h2').count()).toBe(15 + 1);
		expect(await page.locator('.paper .command').count()).toBeGreaterThanOrEqual(18);
		expect(await page.locator('.paper p.goal').count()).toBe(18);
		expect(await page.locator('.paper .answer').count()).toBe(6);
		expect(await page.locator('.page').isVisible()).toBe(false);
		await page.emulateMedia({ media: 'screen' });
		await expect.poll(() => page.locator('.paper').count()).toBe(0);
	});

	it('prints the command output and the final diagram of each completed step', { tags: 'full' }, async () => {
		const page = await site.open('#/lesson/pi-swarm-mode/scale');
		await page.evaluate(() => window.swarmlab.speed(10));
		await page.evaluate(() => window.swarmlab.type('docker service scale whoami=5\r', { node: 'pi6' }));
		await expect.poll(() => screen(page, 'pi6')).toMatch(/whoami scaled to 5\n.*\$$/);
		await page.emulateMedia({ media: 'print' });
		await page.waitForSelector('.paper');
		const step = page.locator('.paper section', { hasText: 'Run five containers' }).first();
		await expect.poll(() => step.locator('.command samp').allTextContents()).toEqual(['whoami scaled to 5']);
		// There's one diagram for each played step that has tasks or nodes, and none for later steps.
		const figures = page.locator('.paper section figure:has(svg)');
		expect(await step.locator('figure svg [data-task]').count()).toBeGreaterThanOrEqual(5);
		expect(await step.locator('figcaption').textContent()).toMatch(/whoami/);
		expect(await figures.count()).toBeGreaterThan(3);
		expect(await figures.count()).toBeLessThan(15);
		const wide = await page.evaluate(() => [
			document.querySelector('.paper')!.scrollWidth,
			document.querySelector('.paper')!.clientWidth
		]);
		expect(wide[0]).toBe(wide[1]);
	});

	it('is larger on a projector, without overflowing the page', { tags: 'full' }, async () => {
		for (const [address, size, width] of [
			['', 16, 392],
			['?deck', 20, 520],
			['?deck=150', 24, 624]
		] as const) {
			const page = await site.open(`${address}#/lesson/pi-swarm-mode/init`, {
				viewport: { width: 1920, height: 1080 }
			});
			expect(await page.evaluate(() => parseFloat(getComputedStyle(document.documentElement).fontSize))).toBe(size);
			if (address) expect((await page.locator('#lesson').boundingBox())!.width).toBe(width);
			expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(1920);
			await page.context().close();
		}
	});
});
