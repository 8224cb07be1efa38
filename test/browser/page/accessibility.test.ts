// Tests accessibility on phones, small screens and projectors, by keyboard, and with a screen reader.
import type { Page } from 'playwright';
import { describe, expect, it } from 'vitest';
import { page as en } from '../../../src/languages/en/page.ts';
import {
	axe,
	enterTerminal,
	inTerminal,
	prompted,
	screen,
	shows,
	startSandbox,
	typeLine,
	useSite
} from '../support/site.ts';
import { showPane } from '../support/touch.ts';
import { listenTo, waitForLayout } from '../support/waits.ts';
import { skipStep, showHint } from '../support/workspace.ts';
import { byTier } from '../../support/tiers.ts';

const site = useSite().withoutMotion();

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true } as const;
const AT = '#/lesson/pi-swarm-mode/version';

/** Runs a command through `window.swarmlab`, and waits for it to finish. */
async function run(page: Page, node: string, line: string): Promise<void> {
	await page.evaluate(([text, machine]) => window.swarmlab.run(text, { node: machine }), [line, node] as const);
}

/** Returns the terminal's visible text at its current scroll position. */
const view = (page: Page): Promise<string> => page.locator('.xterm-rows').innerText();

async function swipe(page: Page, from: { x: number; y: number }, to: { x: number; y: number }): Promise<void> {
	const devtools = await page.context().newCDPSession(page);
	const touch = (type: 'touchStart' | 'touchMove' | 'touchEnd', touchPoints: { x: number; y: number }[]) =>
		devtools.send('Input.dispatchTouchEvent', { type, touchPoints });
	await touch('touchStart', [from]);
	for (let i = 1; i <= 10; i++) {
		await touch('touchMove', [{ x: from.x + ((to.x - from.x) * i) / 10, y: from.y + ((to.y - from.y) * i) / 10 }]);
	}
	await touch('touchEnd', []);
}

/** Returns the terminal's width in columns, as `stty` reports it and as it's rendered. */
async function columns(page: Page, node: string): Promise<{ machine: number; drawn: number }> {
	const type = (text: string) =>
		page.evaluate(([line, machine]) => window.swarmlab.type(line, { node: machine }), [text, node] as const);
	await type('clear\r');
	// The terminal only shrinks back once it has rendered a screen without a table.
	await page.waitForFunction(() => !document.querySelector<HTMLElement>('.terminal > .xterm')!.style.width);
	await type('clear; stty size\r');
	await shows(page, node, /^\d+ \d+\n/);
	const machine = Number(/^\d+ (\d+)\n/.exec(await screen(page, node))![1]);
	const drawn = await page.evaluate(() => {
		const cells = document.querySelector('.xterm-screen')!.getBoundingClientRect().width;
		return Math.round(cells / 7.5);
	});
	return { machine, drawn };
}

describe('on a phone', () => {
	it('a finger scrolls the terminal up and down', { tags: 'full' }, async () => {
		const page = await site.open(AT, PHONE);
		await showPane(page, 'terminal');
		await page.evaluate(() => window.swarmlab.type('seq 1 200\r'));
		await shows(page, 'pi6', /200\nroot@pi6 \$$/);
		await expect.poll(() => view(page)).toContain('200');
		await swipe(page, { x: 150, y: 420 }, { x: 150, y: 650 });
		await expect.poll(() => view(page)).not.toContain('200');
		// The distance of a fling depends on the browser's speed, so scrolling back may take several swipes.
		const goBack = async (): Promise<string> => {
			await swipe(page, { x: 150, y: 650 }, { x: 150, y: 400 });
			return view(page);
		};
		await expect.poll(goBack, { interval: 300 }).toContain('200');
	});

	it('one tap runs a command, with the diagram above it and the goal below', async () => {
		const page = await site.open('#/lesson/first-swarm/scale', PHONE);
		await page.locator('[data-mark="choice mgr1"]').tap();
		const card = page.locator('.command .body').first();
		const goal = page.locator('#lesson footer .goal-line');
		await card.waitFor();
		await page.evaluate(() => window.swarmlab.speed(10));
		await card.tap();
		await expect.poll(() => goal.textContent()).toContain(en.goals.stepDone);
		await page.evaluate(() => window.swarmlab.speed(1));
		expect(await page.locator('.command .result').textContent()).toContain('converged');
		// The question's answer appears above the card and the output below it, and neither pushes the other out of view.
		const hidden = (): Promise<string[]> =>
			page.locator('#lesson :is(.outcome, .why, .command .body, .command .output)').evaluateAll((all) => {
				const view = all[0]!.closest('.scroll')!.getBoundingClientRect();
				const isHidden = ({ top, bottom }: DOMRect): boolean => top < view.top || bottom > view.bottom;
				return all.filter((one) => isHidden(one.getBoundingClientRect())).map((one) => one.textContent);
			});
		await page.locator('#lesson .outcome').waitFor();
		await waitForLayout(page);
		await expect.poll(hidden).toEqual([]);
		await page.setViewportSize({ width: 390, height: 664 });
		await waitForLayout(page);
		const diagram = (await page.locator('#diagram').boundingBox())!;
		const task = (await page.locator('#diagram').getByText('web.6').first().boundingBox())!;
		expect(task.y + task.height).toBeLessThan(diagram.y + diagram.height);
		const lines = await page
			.locator('#lesson .scroll')
			.evaluate((text) => text.clientHeight / parseFloat(getComputedStyle(text.querySelector('.prose')!).lineHeight));
		expect(lines).toBeGreaterThanOrEqual(10);
		await site.picture(page, 'everyone-phone-output');

		await showPane(page, 'terminal');
		expect([await goal.isVisible(), await page.locator('#diagram').boundingBox()]).toEqual([true, diagram]);
		await page.getByRole('button', { name: en.narrow.more }).tap();
		await page.getByRole('menuitem', { name: en.step.hint }).tap();
		await page.locator('#lesson .ladder .hint').waitFor();
		expect(await axe(page)).toEqual([]);
	});

	it('the prompt stays above the on-screen keyboard', { tags: 'full' }, async () => {
		const page = await site.open(AT, PHONE);
		await showPane(page, 'terminal');
		await prompted(page, 'pi6');
		// Headless Chromium has no on-screen keyboard, so fake one that's 336 px tall.
		await page.evaluate(() => {
			Object.defineProperty(visualViewport, 'height', { get: () => 844 - 336, configurable: true });
			visualViewport!.dispatchEvent(new Event('resize'));
		});
		const bottom = (selector: string) =>
			page.locator(selector).evaluate((element) => element.getBoundingClientRect().bottom);
		await expect.poll(() => bottom('.line textarea')).toBeLessThanOrEqual(844 - 336);
		await expect.poll(() => bottom('.xterm-screen')).toBeLessThan(844 - 336);
		expect(await page.locator('.xterm-rows > div').count()).toBeGreaterThan(7);
		await site.picture(page, 'everyone-phone-keyboard');
	});

	it('smart quotes and dashes are converted to ASCII while typing', { tags: 'full' }, async () => {
		const page = await site.open(AT, PHONE);
		await showPane(page, 'terminal');
		const field = page.locator('.line textarea');
		await field.tap();
		await page.keyboard.insertText('docker ps —format “{{.Names}}”');
		expect(await field.inputValue()).toBe('docker ps --format "{{.Names}}"');
		for (const [name, value] of [
			['autocapitalize', 'none'],
			['autocorrect', 'off'],
			['spellcheck', 'false']
		] as const)
			expect(await field.getAttribute(name), name).toBe(value);
	});
});

describe('tables', { tags: 'full' }, () => {
	it.each(byTier([390], [1440, 390]))(
		"scroll sideways at %i px, and the machine knows its terminal's width",
		async (width) => {
			const page = await site.open('#/lesson/deep-dive-managers', {
				viewport: { width, height: 844 },
				hasTouch: width < 640
			});
			if (width < 640) await showPane(page, 'terminal');
			const node = await page.locator('[role=tab][data-machine][aria-selected=true]').getAttribute('data-machine');
			await prompted(page, node!);
			const before = await columns(page, node!);
			expect(before.machine).toBe(before.drawn);
			const heading = `ID             NAME      IMAGE${' '.repeat(130)}ERROR     PORTS`;
			await page.evaluate(([machine, text]) => window.swarmlab.type(`clear; echo '${text}'\r`, { node: machine }), [
				node!,
				heading
			] as const);
			await shows(page, node!, new RegExp(`^${heading}$`, 'm'));
			const place = page.locator('.terminal:has(> .xterm)');
			expect(await place.evaluate((element) => element.scrollWidth > element.clientWidth + 100)).toBe(true);
			await page.evaluate((machine) => window.swarmlab.type('stty size\r', { node: machine }), node!);
			await shows(page, node!, new RegExp(`^\\d+ ${heading.length}$`, 'm'));
			// Once the wide table has been cleared, the terminal returns to its original width.
			expect(await columns(page, node!)).toEqual(before);
		}
	);
});

describe('without a mouse', () => {
	it("a screen reader gets each result before the lesson's reaction, and the way to the next step", async () => {
		const page = await site.open('#/lesson/first-swarm');
		const paragraphs = await page.locator('#spoken:has(> [aria-live=polite])').evaluateHandle((region) => {
			const added: string[] = [];
			new MutationObserver((changes) => {
				for (const { addedNodes } of changes)
					for (const { textContent } of addedNodes) if (textContent) added.push(textContent);
			}).observe(region, { childList: true, subtree: true });
			return added;
		});
		const heard = async (): Promise<string> => (await paragraphs.jsonValue()).join('\n');
		await enterTerminal(page, 'mgr1');
		await typeLine(page, 'docker swarm init');
		await expect.poll(heard).toContain(en.live.next);
		expect(await heard()).toMatch(
			/^mgr1: Swarm initialized.* SWMTKN-1-\w{4}… .*instructions\.\s(mgr1 created a new swarm[^.]*\.\s)?Goal reached[^]*Step complete/m
		);
		await typeLine(page, 'docker node ls');
		await expect.poll(heard).toMatch(/^mgr1: ID, HOSTNAME, .* mgr1, Ready, Active, Leader/m);
		await typeLine(page, 'sleep 1; seq 40');
		await expect.poll(heard).toContain(en.live.shortened(40));
		await page.keyboard.press('Alt+r');
		const output = page.getByRole('dialog', { name: en.live.output });
		expect((await output.locator('pre').first().innerText()).split('\n')).toHaveLength(40);
		await page.keyboard.press('Escape');
		await page.locator('.xterm textarea:focus').waitFor({ state: 'attached' });
		for (const once of ['Swarm initialized', 'HOSTNAME', en.goals.stepDone])
			expect((await heard()).split(once), once).toHaveLength(2);
		await expect.poll(heard).toContain('mgr1 created a new swarm');
		await page.keyboard.press('Alt+PageDown');
		await page.locator('#lesson h1:focus', { hasText: 'Add two machines' }).waitFor();
		for (const [key, focused] of [
			['Alt+j', '#diagram .node[data-machine=mgr1]'],
			['ArrowDown', '#diagram .node[data-machine=wrk1]'],
			['Alt+j', '.xterm textarea'],
			['Alt+j', '#lesson [data-next] button']
		] as const) {
			await page.keyboard.press(key);
			await page.locator(`${focused}:focus`).waitFor({ state: 'attached' });
		}
	});

	it('the shortcuts for the next and previous step keep a visible focus in the lesson', { tags: 'full' }, async () => {
		const page = await site.open(AT);
		await skipStep(page);
		await page.locator('#lesson').focus();
		for (const key of ['Alt+[', 'Alt+]', 'Alt+PageUp']) {
			if (key === 'Alt+]') await page.locator('#lesson .next.primary').waitFor();
			const title = await page.locator('#lesson h1').textContent();
			await page.keyboard.press(key);
			await expect.poll(() => page.locator('#lesson h1').textContent()).not.toBe(title);
			await expect.poll(() => page.evaluate(() => document.activeElement?.tagName)).toBe('H1');
		}
		expect(await page.locator('#lesson h1').evaluate((heading) => getComputedStyle(heading).outlineStyle)).toBe(
			'solid'
		);
	});

	it('a button that disables itself passes the focus to a neighbour', { tags: 'full' }, async () => {
		const page = await site.open(AT);
		await page
			.locator('.command .body')
			.first()
			.evaluate((button: HTMLButtonElement) => {
				button.focus();
				button.disabled = true;
			});
		await expect.poll(() => page.evaluate(() => document.activeElement?.closest('#lesson') != null)).toBe(true);
	});

	it('the focus, the cursor and the selection are visible in forced colours', { tags: 'full' }, async () => {
		const page = await site.open(AT, { forcedColors: 'active' });
		await enterTerminal(page, 'pi6');
		await typeLine(page, 'echo one');
		await prompted(page, 'pi6');
		await page.keyboard.press('Shift+ArrowUp');
		await page.waitForSelector('.xterm-selection div');
		const style = (selector: string, name: 'outlineStyle' | 'backgroundColor') =>
			page
				.locator(selector)
				.first()
				.evaluate((element, key) => getComputedStyle(element)[key], name);
		expect(await style('.terminal:has(> .xterm)', 'outlineStyle')).toBe('solid');
		const ground = await style('body', 'backgroundColor');
		for (const part of ['.xterm-cursor-block', '.xterm-selection div'])
			expect([ground, 'rgba(0, 0, 0, 0)'], part).not.toContain(await style(part, 'backgroundColor'));
		await site.picture(page, 'everyone-forced-colours');
	});

	it('Shift and arrows select lines, Ctrl+Shift+C copies them, Ctrl+V pastes', async () => {
		const page = await site.open(AT);
		await enterTerminal(page, 'pi6');
		await typeLine(page, 'echo one; echo two; echo three');
		await prompted(page, 'pi6');
		await page.keyboard.press('Shift+ArrowUp');
		await expect.poll(() => page.locator('#spoken').textContent()).toContain('three');
		await page.keyboard.press('Shift+ArrowUp');
		const copied = await listenTo(page, '#terminal .copied');
		await page.keyboard.press('Control+Shift+C');
		await expect.poll(copied).toContain(en.terminal.copied(2));
		await page.keyboard.type('echo ');
		await page.keyboard.press('Control+V');
		await shows(page, 'pi6', /echo two\nthree$/);
	});

	it('copies what was selected, even if the keys come right after each other', { tags: 'full' }, async () => {
		const page = await site.open(AT);
		await enterTerminal(page, 'pi6');
		await typeLine(page, 'echo one; echo two; echo three');
		await prompted(page, 'pi6');
		const copied = await listenTo(page, '#terminal .copied');
		// Dispatch all three keys in one task, like a busy browser that handles queued keys before any other work.
		await page.evaluate(() => {
			for (const keys of [{ key: 'ArrowUp' }, { key: 'ArrowUp' }, { key: 'C', ctrlKey: true }])
				document.activeElement!.dispatchEvent(new KeyboardEvent('keydown', { shiftKey: true, ...keys }));
		});
		await expect.poll(copied).not.toEqual([]);
		expect(await copied()).toContain(en.terminal.copied(2));
	});

	it('over plain http, copies the last output if nothing is selected', { tags: 'full' }, async () => {
		const page = await site.open(AT);
		await page.evaluate(() => Object.defineProperty(navigator, 'clipboard', { value: undefined }));
		await enterTerminal(page, 'pi6');
		await typeLine(page, 'echo over; echo http');
		await prompted(page, 'pi6');
		const copied = await listenTo(page, '#terminal .copied');
		await page.keyboard.press('Control+Shift+C');
		await expect.poll(copied).toContain(en.terminal.copied(2));
		await inTerminal(page);
		await page.keyboard.press('Control+V');
		await shows(page, 'pi6', /\$ over\nhttp$/);
		// The page must report it if the browser refuses to copy.
		await page.evaluate(() => (document.execCommand = () => false));
		await page.keyboard.press('Control+Shift+C');
		await expect.poll(copied).toContain(en.terminal.notCopied);
	});

	it('F2 carries a join command to another machine', async () => {
		const page = await site.open('#/sandbox');
		await startSandbox(page, 1, 1);
		await run(page, 'wrk1', 'docker swarm leave');
		await page.evaluate(() => window.swarmlab.type('docker swarm join-token worker\r', { node: 'mgr1' }));
		await shows(page, 'mgr1', /SWMTKN[^]*\$$/);
		await enterTerminal(page, 'wrk1');
		await expect.poll(() => page.locator('.insert').textContent()).toContain(en.terminal.insertCommand('mgr1'));
		await site.picture(page, 'everyone-token');
		await page.keyboard.press('F2');
		await shows(page, 'wrk1', /\$ docker swarm join --token SWMTKN-1-\S+\s*\S+:2377$/);
		await page.keyboard.press('Enter');
		await shows(page, 'wrk1', 'This node joined a swarm as a worker.');
		await expect.poll(() => page.locator('.insert').count()).toBe(0);
	});

	it(
		'Esc doesn’t swallow the next Enter, and is ignored while an input method is composing',
		{ tags: 'full' },
		async () => {
			const page = await site.open(AT);
			await enterTerminal(page, 'pi6');
			await page.keyboard.type('echo a');
			await page.keyboard.press('Escape');
			await page.keyboard.press('Enter');
			await shows(page, 'pi6', /echo a\na\n/);
			await page.keyboard.type('echo ');
			await page.evaluate(() => {
				for (const init of [{ isComposing: true }, { keyCode: 229 }])
					document.activeElement!.dispatchEvent(
						new KeyboardEvent('keydown', { key: 'Escape', bubbles: true, cancelable: true, ...init })
					);
			});
			await page.keyboard.type('dd');
			await shows(page, 'pi6', /echo dd$/);
		}
	);

	it('after a click on ^C, letters go to the terminal', { tags: 'full' }, async () => {
		const page = await site.open('#/lesson/deep-dive-logs/options');
		await page.getByRole('button', { name: 'Skip', exact: true }).click();
		const block = page.locator('.command').filter({ hasText: '--follow' });
		const card = block.locator('.line').filter({ hasText: '^C' });
		const command = block.locator('button.body');
		await command.click();
		await command.click();
		await expect.poll(() => card.isEnabled()).toBe(true);
		await card.click();
		await expect.poll(() => card.isEnabled()).toBe(false);
		await inTerminal(page);
		await page.keyboard.type('x?');
		await shows(page, 'mgr1', /\$ x\?$/);
	});
});

describe('from one lesson to the next', { tags: 'full' }, () => {
	it("the new lesson starts at the top, without the previous lesson's hints", async () => {
		// Both lessons have a step called "join", so the page can't detect the switch by the step's ID alone.
		const page = await site.open('#/lesson/pi-swarm-mode/join', { viewport: { width: 1200, height: 640 } });
		const scrolled = () => page.locator('#lesson .scroll').evaluate((element) => element.scrollTop);
		await showHint(page);
		await expect.poll(() => page.locator('.ladder').count()).toBe(1);
		await page.locator('#lesson .scroll').evaluate((element) => (element.scrollTop = 80));
		expect(await scrolled()).toBeGreaterThan(0);
		const title = await page.locator('#lesson h1').textContent();
		await page.evaluate(() => (location.hash = '#/lesson/quick-start-swarm/join'));
		await expect.poll(() => page.locator('#lesson h1').textContent()).not.toBe(title);
		await expect.poll(scrolled).toBe(0);
		expect(await page.locator('.ladder').count()).toBe(0);
	});
});

describe('on any screen', () => {
	const SCREENS = [
		['a small projector', 1280, 720, '?deck'],
		['a projector', 1920, 1080, '?deck'],
		['1440 × 900', 1440, 900, ''],
		['1024 × 768', 1024, 768, ''],
		['a laptop at 150 % zoom', 960, 600, '']
	] as const;

	it.each(SCREENS.slice(0, byTier(1, SCREENS.length)))(
		'%s: all managers and the quorum can be seen, next to the lesson',
		async (name, width, height, query) => {
			const page = await site.open(`${query}#/lesson/deep-dive-managers`, { viewport: { width, height } });
			await page.locator('[role=tab][data-name=raft]').click();
			await page.waitForSelector('.focus [data-role]');
			const hidden = () =>
				page.evaluate(() => {
					const frame = document.querySelector('#diagram .place')!.getBoundingClientRect();
					return [...document.querySelectorAll('.focus [data-role], .focus .gauge')]
						.filter((mark) => {
							const { top, bottom, left, right } = mark.getBoundingClientRect();
							return (
								top < frame.top - 1 || bottom > frame.bottom + 1 || left < frame.left - 1 || right > frame.right + 1
							);
						})
						.map((mark) => mark.getAttribute('data-machine') ?? 'quorum');
				});
			await expect.poll(hidden, { message: name }).toEqual([]);
			expect(await page.locator('.focus [data-role]').count()).toBeGreaterThanOrEqual(3);
			expect(await page.locator('#lesson h1').isVisible()).toBe(true);
			await site.picture(page, `everyone-${name.replace(/[^\w]+/g, '-')}`);
		}
	);
});
