// Tests that every control is reachable by mouse and keyboard, at every width, in both themes and both languages.
import type { Page } from 'playwright';
import { describe, expect, it } from 'vitest';
import { seenBy } from '../../../src/languages/en/cluster/seen-by.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { lookOutFor, pauseClock, waitForAnimations, waitForLayout, waitForPage } from '../support/waits.ts';
import { axe, enterTerminal, inTerminal, isFocused, screen, startSandbox, tabTo, useSite } from '../support/site.ts';
import { showPane } from '../support/touch.ts';
import { chooseLanguage, fromMenu, fromMore, openExtra } from '../support/workspace.ts';
import { byTier } from '../../support/tiers.ts';

const site = useSite().withoutMotion();

const PHONE_WIDTHS = byTier([320], [320, 390]);
const AT = '#/lesson/pi-swarm-mode/five';
/** A step that opens quickly, because there's nothing to play before it. */
const EARLY = '#/lesson/pi-swarm-mode/version';

/** Resizes the window to each layout's widths, and describes whatever doesn't fit. */
async function overflowsAtAnyWidth(page: Page): Promise<string[]> {
	const found: string[] = [];
	for (const width of [320, 390, 640, 800, 1024, 1200, 1700, 1440]) {
		await page.setViewportSize({ width, height: 800 });
		await waitForLayout(page);
		await waitForAnimations(page);
		if ((await page.evaluate(() => document.documentElement.scrollWidth)) > width) found.push(`${width} px: the page`);
		for (const element of await sticksOut(page)) found.push(`${width} px: ${element}`);
	}
	return found;
}

/** Returns the elements that overflow the window horizontally and can't be scrolled to. */
function sticksOut(page: Page): Promise<string[]> {
	return page.evaluate(() => {
		const scrolls = (element: Element | null): boolean => {
			for (let at = element; at && at !== document.body; at = at.parentElement) {
				const { overflowX } = getComputedStyle(at);
				if (overflowX !== 'visible') return true;
			}
			return false;
		};
		return [...document.querySelectorAll('body *')]
			.filter((element) => {
				const box = element.getBoundingClientRect();
				return (
					box.width > 1 &&
					box.height > 1 &&
					box.right > innerWidth + 1 &&
					getComputedStyle(element).clipPath === 'none' &&
					!scrolls(element.parentElement)
				);
			})
			.slice(0, 5)
			.map((element) => element.outerHTML.slice(0, 120));
	});
}

describe('every width', () => {
	it("a lesson's page never scrolls, however low or narrow the window is, in both languages", async () => {
		const page = await site.open('#/lesson/first-swarm/join', { viewport: { width: 1440, height: 270 } });
		const scroller = page.locator('#lesson .scroll');
		await expect.poll(() => scroller.evaluate((panel) => panel.scrollHeight - panel.clientHeight)).toBeGreaterThan(0);
		expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBe(270);
		expect(await overflowsAtAnyWidth(page)).toEqual([]);
		await chooseLanguage(page, 'zh-CN');
		await page.waitForSelector('#lesson article[lang=zh-CN]');
		expect(await overflowsAtAnyWidth(page)).toEqual([]);
	});

	it.each(PHONE_WIDTHS)('every pane can be reached and fits a phone of %i px, in both languages', async (width) => {
		const page = await site.open(AT, { viewport: { width, height: 800 }, hasTouch: true });
		for (const language of ['en', 'zh-CN'] as const) {
			if (language !== 'en') await chooseLanguage(page, language);
			await page.waitForSelector(`#lesson article[lang=${language}]`);
			for (const [pane, holds] of [
				['terminal', '.xterm-rows'],
				['diagram', '#diagram svg'],
				['lesson', '#lesson h1']
			] as const) {
				await showPane(page, pane);
				await page.locator(holds).first().waitFor();
				expect(await page.evaluate(() => document.documentElement.scrollWidth), pane).toBeLessThanOrEqual(width);
				expect(await sticksOut(page), pane).toEqual([]);
				await site.picture(page, `width-${width}-${language}-${pane}`);
			}
		}
	});
});

describe('both themes', () => {
	it('the sandbox never scrolls sideways, and passes axe with its form and with every panel open', async () => {
		const page = await site.open('#/sandbox');
		async function look(what: string): Promise<void> {
			for (const colorScheme of ['dark', 'light'] as const) {
				await page.emulateMedia({ colorScheme });
				expect(await axe(page), `${what}, ${colorScheme}`).toEqual([]);
			}
		}
		await look('the form');
		await startSandbox(page, 3, 1);
		await pauseClock(page);
		expect(await overflowsAtAnyWidth(page)).toEqual([]);
		for (const extra of ['log', 'beliefs', 'timeline'] as const) await openExtra(page, extra);
		await fromMore(page, /^\s*mgr2/);
		await expect.poll(() => page.locator('.believes').textContent()).toContain(seenBy.as('mgr2'));
		await look('every panel');
		await page.getByRole('button', { name: en.diagram.asText }).click();
		await page.waitForSelector('.focus .text-view');
		await look('the text version');
	});

	it('the chosen theme overrides the system’s, and is saved', async () => {
		const page = await site.open(EARLY, { colorScheme: 'light' });
		const ground = () => page.evaluate(() => getComputedStyle(document.documentElement).backgroundColor);
		const light = await ground();
		await fromMenu(page, en.top.theme.dark);
		await expect.poll(ground).not.toBe(light);
		const dark = await ground();
		await page.reload();
		await waitForPage(page);
		await expect.poll(ground).toBe(dark);
	});
});

/** Runs in the page. Returns the focused element if it has no ring of at least 2 px. Terminals and marks draw their own. */
function focusedWithoutRing(): string[] {
	const at = document.activeElement!;
	const { outlineStyle, outlineWidth, boxShadow } = getComputedStyle(at);
	const hasOutline = outlineStyle !== 'none' && parseFloat(outlineWidth) >= 2;
	// For radio cards and separators, a shadow or a pseudo-element draws the ring.
	const hasOther = boxShadow !== 'none' || getComputedStyle(at, '::before').outlineStyle !== 'none';
	return hasOutline || hasOther || at.closest('.xterm, svg') ? [] : [at.outerHTML.slice(0, 120)];
}

describe('without a mouse', () => {
	it('Tab visits every pane in order, always with a visible focus, and never gets trapped', async () => {
		const page = await site.open(AT);
		await openExtra(page, 'timeline');
		// Reload so that Tab starts at the top. The timeline stays open.
		await page.reload();
		await waitForPage(page);
		await page.waitForSelector('#time[data-playing]');
		const seen: string[] = [];
		const withoutRing: string[] = [];
		for (let i = 0; i < 80; i++) {
			await page.keyboard.press('Tab');
			const place = await page.evaluate(() => {
				const at = document.activeElement;
				if (!at || at === document.body) return 'out';
				if (at.closest('.xterm')) return 'terminal';
				if (at.getAttribute('role') === 'separator') return 'separator';
				for (const [selector, name] of [
					['.skip', 'skip links'],
					['header', 'top bar'],
					['#lesson', 'lesson'],
					['.diagrams .bar', 'diagram tabs'],
					['.diagrams .focus', 'diagram'],
					['#explanation', 'explanation'],
					['#time', 'time'],
					['#terminal', 'terminal tabs']
				] as const)
					if (at.closest(selector)) return name;
				return at.outerHTML.slice(0, 80);
			});
			if (place === 'out') break;
			withoutRing.push(...(await page.evaluate(focusedWithoutRing)));
			if (place === 'terminal') for (const key of ['Escape', 'Escape']) await page.keyboard.press(key);
			if (seen.at(-1) !== place) seen.push(place);
		}
		expect(withoutRing).toEqual([]);
		// Check the panes' tab order, ignoring the resize handles between them.
		expect(seen.filter((place) => place !== 'separator')).toEqual([
			'skip links',
			'top bar',
			'lesson',
			'diagram tabs',
			'diagram',
			'explanation',
			'time',
			'terminal tabs',
			'terminal'
		]);
		expect(seen.at(-1)).toBe('separator');
	});

	it('skip links lead to the panes, shortcuts need Alt, and other typing goes to the terminal', async () => {
		const page = await site.open(AT);
		await page.keyboard.press('Tab');
		await page.keyboard.press('Enter');
		expect(await page.evaluate(() => document.activeElement?.id)).toBe('lesson');
		await tabTo(page, page.getByRole('button', { name: en.skip.terminal }), 'Shift+Tab');
		await page.keyboard.press('Enter');
		await expect.poll(() => page.evaluate(() => document.activeElement?.closest('.xterm') != null)).toBe(true);

		await page.locator('#lesson').focus();
		const selected = () => page.locator('.diagrams [role=tab][aria-selected=true]').getAttribute('data-name');
		for (const [key, name] of [
			['2', 'raft'],
			['3', 'ingress'],
			['1', 'replicas']
		] as const) {
			await page.keyboard.press(`Alt+${key}`);
			await expect.poll(selected).toBe(name);
		}
		await page.keyboard.press('Alt+x');
		await expect.poll(() => page.locator('.focus table').count()).toBeGreaterThan(0);
		await page.keyboard.press('Alt+x');
		await page.keyboard.press('Alt+?');
		await expect.poll(() => page.locator('dialog[open]').count()).toBe(1);
		await page.keyboard.press('Escape');
		await page.locator('#lesson').focus();
		await page.keyboard.press('Alt+t');
		await page.keyboard.press('2');
		await expect.poll(() => page.evaluate(() => document.activeElement?.closest('.xterm') != null)).toBe(true);
		await page.keyboard.type('2x?');
		await expect.poll(() => screen(page, 'pi1')).toBe('root@pi1 $ 2x?');
		expect(await selected()).toBe('replicas');
		const description = await page.locator('.xterm textarea:focus').getAttribute('aria-describedby');
		expect(await page.locator(`#${description}`).textContent()).toContain('Esc Esc');

		// Running a command from the lesson dismisses the shell's "(y or n)" prompt. Letters typed afterwards must not trigger
		// shortcuts.
		const card = page.locator('#lesson .command .body').first();
		const machine = (await card.locator('.node').innerText()).trim();
		await page.evaluate((node) => window.swarmlab.type('\x15\t\t', { node }), machine);
		await expect.poll(() => screen(page, machine)).toContain('(y or n)');
		await card.press('Enter');
		await card.locator('.check').waitFor();
		await page.keyboard.type('docker network ls\n');
		await expect.poll(() => screen(page, machine)).toContain('NETWORK ID');
		expect(await page.locator('#editor').count()).toBe(0);
		await card.press('Alt+p');
		await expect.poll(() => page.locator('#time-status').textContent()).toBe('Time is paused.');
	});

	it("Option types a German Mac's characters into the terminal, and is only a shortcut otherwise", async () => {
		const page = await site.open(EARLY);
		await page.evaluate(() => Object.defineProperty(navigator, 'platform', { value: 'MacIntel' }));
		const lesson = page.locator('#lesson');
		const withOption = (key: string, code: string) => lesson.dispatchEvent('keydown', { key, code, altKey: true });
		await withOption(']', 'Digit6');
		await withOption('|', 'Digit7');
		await withOption('@', 'KeyL');
		await withOption('å', 'KeyA');
		await expect.poll(() => screen(page)).toMatch(/\$ \]\|@å$/);
		await lesson.focus();
		await withOption('Dead', 'BracketRight');
		await inTerminal(page);
		expect(await lesson.locator('.why').count()).toBe(0);

		// The shortcut for Next doesn't skip an unfinished step.
		const hasRefused = await lookOutFor(page, '#lesson .why', en.step.notOver);
		await withOption('‘', 'BracketRight');
		await hasRefused();
	});

	it('a diagram is a single tab stop with arrow keys, and keeps the focus when the focused mark is removed', async () => {
		const page = await site.open('#/sandbox');
		await startSandbox(page, 1, 1);
		await page.locator('[role=tab][data-name=raft]').click();
		await page.waitForSelector('.focus [data-role]');
		await page.keyboard.press('Tab');
		await tabTo(page, page.locator('.focus [data-mark]:focus'), 'Tab', 8);
		const first = await page.evaluate(() => document.activeElement?.getAttribute('data-mark'));
		await page.keyboard.press('ArrowDown');
		const second = await page.evaluate(() => document.activeElement?.getAttribute('data-mark'));
		expect(second).not.toBe(first);
		await page.keyboard.press('Tab');
		expect(await page.evaluate(() => document.activeElement?.closest('.focus [data-mark]') != null)).toBe(false);

		await page.locator('[role=tab][data-name=replicas]').click();
		await page.evaluate(() => window.swarmlab.speed(10));
		const run = (command: string) => page.evaluate((line) => window.swarmlab.run(line, { node: 'mgr1' }), command);
		await run('docker service create -q --name web --replicas 2 nginx');
		await page.evaluate(() => window.swarmlab.speed(1));
		const task = page.locator('.focus [data-task]').first();
		await task.evaluate((mark: SVGElement) => {
			mark.tabIndex = -1;
			mark.focus();
		});
		expect(await isFocused(task)).toBe(true);
		await run('docker service rm web');
		await expect.poll(() => page.locator('.focus [data-task]').count()).toBe(0);
		expect(await page.evaluate(() => document.activeElement?.closest('.focus [data-mark]') != null)).toBe(true);
	});
});

describe('reduced motion', () => {
	it('nothing is animated, and nothing blinks', async () => {
		const page = await site.open('#/sandbox', { reducedMotion: 'reduce' });
		await startSandbox(page, 3, 0);
		await page.locator('[role=tab][data-name=raft]').click();
		await enterTerminal(page, 'mgr2');
		// Look at every frame from a fault to the end of the election.
		const animated = await page.evaluate(async () => {
			const seen = new Set<string>();
			await window.swarmlab.fault('stop mgr1');
			window.swarmlab.speed(2);
			while (!document.querySelector('.focus [data-role=leader]:not([data-machine=mgr1])')) {
				await new Promise(requestAnimationFrame);
				for (const { playState, effect } of document.getAnimations())
					if (playState === 'running' && Number(effect?.getComputedTiming().duration) > 20)
						seen.add((effect as KeyframeEffect).target!.outerHTML.slice(0, 100));
			}
			return [...seen];
		});
		expect(animated).toEqual([]);
		expect(await page.locator('.xterm-cursor-blink').count()).toBe(0);
	});
});
