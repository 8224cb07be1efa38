// Tests accessibility on phones, small screens and projectors, by keyboard, and with a screen reader.
import type { Page } from 'playwright';
import { describe, expect, it } from 'vitest';
import { page as en } from '../../../src/languages/en/page.ts';
import { axe, enterTerminal, inTerminal, prompted, shows, startSandbox, typeLine, useSite } from '../support/site.ts';
import { PHONE, showPane } from '../support/touch.ts';
import { listenTo, lookOutFor, waitForLayout } from '../support/waits.ts';
import { skipStep } from '../support/workspace.ts';
import { byTier } from '../../support/tiers.ts';

const site = useSite().withoutMotion();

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

describe('on a phone', () => {
	it('a finger scrolls the terminal up and down', async () => {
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
		await expect.poll(() => page.locator('.command .result').textContent()).toContain('converged');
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
		// Wait for the news, which could otherwise begin the paragraph of the next result.
		await expect.poll(heard).toContain('mgr1 created a new swarm');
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

	it('the lesson keeps a visible focus when a button disables itself, and when a shortcut changes the step', async () => {
		const page = await site.open(AT);
		await page
			.locator('.command .body')
			.first()
			.evaluate((button: HTMLButtonElement) => {
				button.focus();
				button.disabled = true;
			});
		await expect.poll(() => page.evaluate(() => document.activeElement?.closest('#lesson') != null)).toBe(true);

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

	it('Shift and arrows select lines, visibly even in forced colours, Ctrl+Shift+C copies them, and Ctrl+V pastes', async () => {
		const page = await site.open(AT, { forcedColors: 'active' });
		await enterTerminal(page, 'pi6');
		await typeLine(page, 'echo one; echo two; echo three');
		await prompted(page, 'pi6');
		const hasSpoken = await lookOutFor(page, '#spoken', 'three');
		await page.keyboard.press('Shift+ArrowUp');
		await hasSpoken();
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

		await page.keyboard.press('Shift+ArrowUp');
		const copied = await listenTo(page, '#terminal .copied');
		await page.keyboard.press('Control+Shift+C');
		await expect.poll(copied).toContain(en.terminal.copied(2));
		await page.keyboard.type('echo ');
		await page.keyboard.press('Control+V');
		await shows(page, 'pi6', /echo two\nthree$/);
	});

	it('over plain http, copies the last output or a hasty selection, and says if the browser refuses', async () => {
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

		await page.keyboard.press('Control+C');
		await prompted(page, 'pi6');
		await typeLine(page, 'clear; seq 5');
		await shows(page, 'pi6', /^5\nroot@pi6 \$$/m);
		// Dispatch all keys in one task, like a busy browser that handles queued keys before any other work.
		await page.evaluate(() => {
			for (const keys of [{ key: 'ArrowUp' }, { key: 'ArrowUp' }, { key: 'ArrowUp' }, { key: 'C', ctrlKey: true }])
				document.activeElement!.dispatchEvent(new KeyboardEvent('keydown', { shiftKey: true, ...keys }));
		});
		await expect.poll(copied).toContain(en.terminal.copied(3));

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

	it('after a click on ^C, letters go to the terminal', async () => {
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
