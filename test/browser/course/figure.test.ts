// Tests interactive figures, using a custom lesson.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BrowserContextOptions, Locator, Page } from 'playwright';
import { afterAll, expect, it } from 'vitest';
import { figuresOf, type Setting } from '../../../src/core/lesson/figure/figure.ts';
import { outcomeOf } from '../../../src/core/lesson/figure/outcome.ts';
import '../../../src/common/eager-world.ts';
import { playFigure } from '../../../src/core/lesson/figure/play-now.ts';
import { figure as en } from '../../../src/languages/en/figure.ts';
import { findLessons, readLesson } from '../../../src/site/find-lessons.ts';
import { swarmlab } from '../../cli/swarmlab.ts';
import { downloadPicture } from '../support/picture-dialog.ts';
import { axe, shows, textOf, useSite } from '../support/site.ts';
import { lookOutFor, waitForFrames, waitForPage } from '../support/waits.ts';

const FOLDER = 'test/support/data/lessons/with-figures';
const root = mkdtempSync(join(tmpdir(), 'swarmlab-figures-'));
afterAll(() => rmSync(root, { recursive: true }));
const site = useSite(async () => {
	expect(await swarmlab('site', FOLDER, '--out', root)).toMatchObject({ code: 0, stderr: '' });
	return root;
});
const { files, course } = findLessons([FOLDER]);
const figures = figuresOf(readLesson(files[0]!, course));

function inNode(id: string, setting: Setting, presses: string[] = []): string {
	const figure = figures.find((one) => one.id === id)!;
	return outcomeOf(figure, playFigure(figure, setting, presses).facts()).result;
}

async function open(step: string, options: BrowserContextOptions = {}): Promise<{ page: Page; figure: Locator }> {
	const page = await site.open(`#/lesson/with-figures/${step}`, { reducedMotion: 'reduce', ...options });
	return { page, figure: page.locator('#lesson figure[data-state]') };
}

const reaches = (figure: Locator, state: string): Promise<void> =>
	expect.poll(() => figure.getAttribute('data-state')).toBe(state);
const text = async (figure: Locator, part: string): Promise<string> =>
	(await figure.locator(part).innerText()).replace(/\s+/g, ' ').trim();
/** Waits for a result. The state alone can still be that of an earlier setting's run. */
const endsWith = (figure: Locator, result: string): Promise<void> =>
	expect
		.poll(async () => [await figure.getAttribute('data-state'), await text(figure, '.result')])
		.toEqual(['ended', result]);
const button = (figure: Locator, name: string): Locator => figure.getByRole('button', { name, exact: true });

it('works with the keyboard, keeps the previous result, and says when the goal is reached', async () => {
	const { page, figure } = await open('health');
	const [off, on] = [0, 1].map((health) => inNode('ready', { health }));
	expect(off).not.toBe(on);
	expect(await text(figure, '.result')).toBe(off);
	expect(await axe(page)).toEqual([]);
	await page.emulateMedia({ reducedMotion: 'reduce' });

	await figure.getByRole('radio', { checked: true }).press('ArrowRight');
	await reaches(figure, 'ended');
	expect(await text(figure, '.result')).toBe(on);
	expect(await text(figure, '.previous')).toBe(`Before (Health check: off) ${off}`);
	expect(await text(figure, 'mark')).toMatch(/^--health-cmd/);
	expect(await text(figure, '.results [role=status]')).toContain(`${on} ${en.reached}`);

	await page.keyboard.press('Tab');
	await page.keyboard.press('Tab');
	await page.keyboard.press('Space');
	await figure.getByRole('table').first().waitFor();
	expect(await text(figure, 'pre')).toContain('mgr1$ docker service update -d --image shop:2 web');
	expect(await axe(page)).toEqual([]);
	await site.picture(page, 'figure/lesson');
});

it('autoplays once and only while visible, without announcements or height changes', async () => {
	// Begin in a step without figures, so that this one can't play to its end while the page is opening.
	const { page, figure } = await open('end', { reducedMotion: 'no-preference' });
	const heights = await page.evaluateHandle(() => {
		const seen = new Set<number>();
		const sizes = new ResizeObserver(([entry]) => seen.add((entry!.target as HTMLElement).offsetHeight));
		new MutationObserver((_, observer) => {
			const element = document.querySelector<HTMLElement>('#lesson figure[data-state]');
			if (element) sizes.observe(element);
			if (element?.dataset['state'] !== 'playing') return;
			element.style.translate = '0 300vh';
			observer.disconnect();
		}).observe(document, { subtree: true, childList: true, attributeFilter: ['data-state'] });
		location.hash = '#/lesson/with-figures/health';
		return seen;
	});
	await reaches(figure, 'playing');
	await waitForFrames(page);
	// Installing the fake clock resets `performance.now`, so fast-forward it to keep time from going backwards.
	const elapsed = await page.evaluate(() => Math.ceil(performance.now()));
	await page.clock.install();
	await page.clock.fastForward(elapsed);
	await expect
		.poll(async () => {
			const clock = await text(figure, '.clock');
			await page.clock.runFor(700);
			return clock === (await text(figure, '.clock'));
		})
		.toBe(true);
	await figure.evaluate((element) => (element.style.translate = ''));
	await reaches(figure, 'ended');
	expect(await text(figure, '.result')).toBe(inNode('ready', { health: 0 }));
	expect(await heights.evaluate((seen) => [...seen])).toHaveLength(1);
	expect(await text(figure, '.results [role=status]')).toBe('');
	expect(await figure.locator('.previous').count()).toBe(0);
});

it('follows a slider and a button in quick succession, on a phone', async () => {
	const { page, figure } = await open('spreading', {
		locale: 'zh-CN',
		colorScheme: 'dark',
		viewport: { width: 390, height: 800 }
	});
	for (const key of ['Home', 'ArrowRight', 'End']) await figure.getByRole('slider').press(key);
	await button(figure, "Cut wrk1's power").click();
	await endsWith(figure, inNode('spread', { replicas: 3 }, ['cut']));
	expect(await text(figure, 'ol[translate]')).toContain('--replicas 6 nginx wrk1 断电。');
	expect(await figure.evaluate((element) => element.scrollWidth - element.clientWidth)).toBe(0);
	expect(await axe(page)).toEqual([]);
	await site.picture(page, 'figure/phone');
});

it('continues a paused moment in the sandbox, with the commands that led there', async () => {
	const { page, figure } = await open('health');
	// Click from inside the page, because the update could finish during a few slow round trips to Playwright.
	await button(figure, en.open).evaluate((opener: HTMLElement) => {
		const element = opener.closest('figure')!;
		new MutationObserver((_, observer) => {
			const seconds = parseInt(element.querySelector<HTMLElement>('.clock')?.innerText ?? '');
			if (element.dataset['state'] === 'playing' && seconds > 1 && seconds < 10) {
				observer.disconnect();
				opener.click();
			}
		}).observe(element, { subtree: true, childList: true, characterData: true });
	});
	// The update continues in the sandbox, so that page reads its state as soon as the cluster has started.
	await page.context().addInitScript(() => {
		const timer = setInterval(() => {
			if (!('swarmlab' in window)) return;
			clearInterval(timer);
			void window.swarmlab
				.run("docker service inspect -f '{{.UpdateStatus.State}}' web")
				.then(({ stdout }) => (document.documentElement.dataset['update'] = stdout));
		});
	});
	const [sandbox] = await Promise.all([page.context().waitForEvent('page'), button(figure, en.play).click()]);
	expect(await sandbox.locator('html[data-update]').getAttribute('data-update')).toBe('updating\n');
	await reaches(figure, 'paused');
	await waitForPage(sandbox);
	await shows(sandbox, 'mgr1', 'docker service update -d --image shop:2 web');
	await sandbox.locator('#diagram .focus .rollout').waitFor();
	await site.picture(sandbox, 'figure/sandbox');
});

it('can be saved, embedded and printed without having been played', async () => {
	const { page, figure } = await open('spreading');
	const choose = async (name: string): Promise<void> => {
		await button(figure, en.share).click();
		await figure.getByRole('menuitem', { name }).click();
	};
	await choose(en.save);
	const svg = await textOf(await downloadPicture(page, 'svg'));
	for (const text of ['wrk2', 'Replicas: 5']) expect(svg).toContain(`>${text}</text>`);
	await choose(en.embed.element);
	await expect.poll(() => figure.getByRole('textbox').inputValue()).toContain('figure="with-figures/spread"');
	expect(await figure.getAttribute('data-state')).toBe('still');

	await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
	await page.emulateMedia({ media: 'print' });
	await expect.poll(() => page.locator('figure .still:visible').count()).toBe(figures.length);
	await site.picture(page, 'figure/paper');
});

it("shows an error if its worker can't start, and can be retried", async () => {
	const { page, figure } = await open('end');
	await page.evaluate(() => {
		const Real = Worker;
		window.Worker = function () {
			throw new Error('no more workers');
		} as unknown as typeof Worker;
		addEventListener('mended', () => (window.Worker = Real));
		location.hash = '#/lesson/with-figures/spreading';
	});
	await figure.getByRole('slider').press('Home');
	await reaches(figure, 'failed');
	expect(await text(figure, '.failure')).toContain(en.failed);
	await page.evaluate(() => dispatchEvent(new Event('mended')));
	const hasPlayed = await lookOutFor(page, '#lesson figure[data-state=playing]');
	await button(figure, en.retry).click();
	await hasPlayed();
	await figure.getByRole('slider').press('End');
	await endsWith(figure, inNode('spread', { replicas: 3 }));
});

it("appears in the lesson's static page without JavaScript", async () => {
	const page = await (await site.browser.newContext({ javaScriptEnabled: false })).newPage();
	await page.goto(`${site.origin}/with-figures.html`);
	const figure = page.getByRole('figure', { name: figures[0]!.caption });
	expect(await text(figure, '.result')).toBe(inNode('spread', { replicas: 2 }));
	expect(await figure.locator('[inert]').textContent()).toContain('wrk2');
	await site.picture(page, 'figure/without-scripts');
});

it.each([
	{ locale: 'en-US', viewport: { width: 1440, height: 900 } },
	{ locale: 'zh-CN', viewport: { width: 390, height: 844 }, hasTouch: true }
])('keeps its position and size in the static page when the scripts load: $locale', async (options) => {
	const page = await site.browser.newPage({ ...options, reducedMotion: 'reduce' });
	const { promise: held, resolve: release } = Promise.withResolvers<void>();
	await page.route('**/lessons/**/*.json', (route) => held.then(() => route.continue()));
	await page.goto(`${site.origin}/with-figures.html`, { waitUntil: 'domcontentloaded' });
	const before = await page.locator('.first').getByRole('figure').boundingBox();
	await site.picture(page, `figure/early-${options.locale}`);
	release();
	await expect.poll(() => page.locator('#lesson figure').boundingBox()).toEqual(before);
});
