import type { BrowserContextOptions, Page } from 'playwright';
import { expect, test } from 'vitest';
import { figuresOf } from '../../../src/core/lesson/figure/figure.ts';
import { outcomeOf } from '../../../src/core/lesson/figure/outcome.ts';
import '../../../src/common/eager-world.ts';
import { playFigure } from '../../../src/core/lesson/figure/play-now.ts';
import { essayPageName } from '../../../src/site/essay/page-name.ts';
import { readLessons } from '../../../src/site/read-lessons.ts';
import { axe, isComplaint, tabTo, useSite } from '../support/site.ts';
import { lookOutFor, WAIT_TIMEOUT_MS } from '../support/waits.ts';
import { byTier } from '../../support/tiers.ts';

const site = useSite();
const essays = readLessons(['lessons/how-swarm-works']).essays.map(({ lesson }) => lesson);
const english = essays[0]!;
const figures = figuresOf(english);
const PAGE = 'how-swarm-works.html';
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true };

async function blankPage(options: BrowserContextOptions): Promise<Page> {
	const page = await site.browser.newPage({
		viewport: { width: 1440, height: 900 },
		reducedMotion: 'reduce',
		...options
	});
	page.setDefaultTimeout(WAIT_TIMEOUT_MS);
	page.on('console', (message) => isComplaint(message) && site.complaints.push(message.text()));
	page.on('pageerror', (error) => site.complaints.push(String(error)));
	return page;
}

async function open(address: string, options: BrowserContextOptions = {}): Promise<Page> {
	const page = await blankPage(options);
	await page.goto(`${site.origin}/${address}`);
	if (options.javaScriptEnabled !== false) await awake(page);
	return page;
}

const awake = (page: Page): Promise<unknown> => page.waitForFunction(() => !document.querySelector('[data-figure=""]'));
const places = (page: Page): Promise<string[]> =>
	page
		.locator('.essay-figure')
		.evaluateAll((all: HTMLElement[]) => all.map((one) => `${one.id} ${one.offsetTop} ${one.offsetHeight}`));

test.each(essays)('without scripts, a phone shows each figure with its text version: $language', async (essay) => {
	const page = await open(essayPageName(essay.id, essay.language), { ...PHONE, javaScriptEnabled: false });
	expect(await page.locator('h1').innerText()).toBe(essay.title);
	expect(await page.locator('[data-still=narrow]:has(svg):visible').count()).toBe(figures.length);
	expect(await page.locator('[data-still=wide]:visible').count()).toBe(0);
	expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
	expect(await page.locator('[data-still=text]').allTextContents()).not.toContain('');
	// A manager's row has its name, and below that its role.
	expect(await page.locator('#figure-partition [data-role] text:nth-of-type(2):visible').count()).toBe(5);

	const quorum = figuresOf(essay).find(({ id }) => id === 'quorum')!;
	const { result } = outcomeOf(quorum, playFigure(quorum).facts());
	expect(await page.locator('#figure-quorum .result').textContent()).toContain(result.replaceAll('`', ''));
	await page.locator('#figure-quorum summary').click();
	expect(await page.locator('#figure-quorum [data-still=text]').innerText()).toContain('mgr3');
});

test.each(byTier([PHONE], [{}, PHONE]))(
	'nothing moves when the scripts arrive and a figure plays: %j',
	async (options) => {
		const page = await blankPage({ ...options, reducedMotion: 'no-preference' });
		const { promise: held, resolve: release } = Promise.withResolvers<void>();
		await page.route('**/assets/*.{js,woff2}', (route) => held.then(() => route.continue()));
		await page.goto(`${site.origin}/${PAGE}#figure-${figures[0]!.id}`, { waitUntil: 'domcontentloaded' });
		const before = await places(page);
		await page.locator('.essay-figure summary').first().focus();
		const hasPlayed = await lookOutFor(page, 'figure[data-state=playing]');
		release();
		await awake(page);
		await hasPlayed();
		expect(await places(page)).toEqual(before);
		expect(await page.locator('summary:focus').count()).toBe(1);
	}
);

test('shows a notice if the scripts fail to load', async () => {
	const page = await blankPage({});
	await page.route('**/assets/*.js', (route) => route.abort());
	await page.goto(`${site.origin}/${PAGE}`);
	expect(await page.getByRole('alert').innerText()).toContain("couldn't be loaded");
	await page.close();
	site.complaints = [];
});

test('the contents link to a section, switching language keeps the position and the theme, and a link opens a lesson', async () => {
	const page = await open(PAGE, PHONE);
	const { id, title } = english.steps[2]!;
	await page.getByRole('button', { name: 'Dark theme' }).click();
	await page.getByRole('button', { name: 'Contents' }).click();
	await page.getByRole('navigation').getByRole('link', { name: title }).click();
	await page.waitForSelector(`[aria-current][href="#${id}"]`, { state: 'attached' });
	expect(await page.locator('#essay-parts').isVisible()).toBe(false);
	await page.locator('a[hreflang=zh-CN]').click();
	await page.waitForURL(`**/how-swarm-works.zh-CN.html#${id}`);
	expect(await page.locator('html').getAttribute('data-theme')).toBe('dark');
	await awake(page);

	// A link into the app takes the essay's language along.
	await page.locator(`#${id} .essay-lessons a`).first().click();
	await page.waitForSelector('#lesson article[lang=zh-CN]');
});

test.each([
	{ way: '[data-sandbox]', chosen: '', language: 'zh-CN' },
	{ way: '.essay-lessons a', chosen: 'en', language: 'en' }
])(
	"a translated essay sets the site's language, unless the reader has chosen one: %j",
	async ({ way, chosen, language }) => {
		const page = await open(essayPageName(english.id, 'zh-CN'), { locale: 'en-US' });
		if (chosen) await page.evaluate((tag) => localStorage.setItem('swarmlab.language', JSON.stringify(tag)), chosen);
		const [next] = await Promise.all([
			way === '[data-sandbox]' ? page.waitForEvent('popup') : page,
			page.locator(way).first().click()
		]);
		await next.waitForSelector('#app > .page');
		expect(await next.locator('html').getAttribute('lang')).toBe(language);
	}
);

test('on a projector, each figure fits the screen alone, and the arrow keys lead through them', async () => {
	const page = await open(PAGE, { viewport: { width: 1280, height: 720 }, colorScheme: 'dark' });
	expect(await axe(page)).toEqual([]);
	await page.emulateMedia({ colorScheme: 'light' });
	await page.getByRole('button', { name: 'Present' }).click();
	const slide = page.locator('.essay-figure:visible');
	for (const { id } of figures) {
		expect(await slide.getAttribute('id')).toBe(`figure-${id}`);
		await expect
			.poll(() => page.evaluate(() => document.documentElement.scrollHeight), { message: id })
			.toBeLessThanOrEqual(720);
		await page.keyboard.press('ArrowRight');
	}
	await page.reload();
	expect(await page.locator('#deck-place').innerText()).toBe(`${figures.length} / ${figures.length}`);
	expect(await axe(page)).toEqual([]);
	await page.keyboard.press('Escape');
	expect(await slide.count()).toBe(figures.length);
	await expect.poll(() => page.url()).toBe(`${site.origin}/${PAGE}#figure-${figures.at(-1)!.id}`);
});

test('on a projector, a switch only captures the arrow keys if it was focused by keyboard', async () => {
	const at = figures.findIndex(({ controls }) => controls[0]?.kind === 'switch');
	const page = await open(`${PAGE}?deck#figure-${figures[at]!.id}`);
	const positions = page.getByRole('radio');
	const chosen = page.getByRole('radio', { checked: true }).first();
	const before = await chosen.innerText();
	await tabTo(page, chosen);
	await page.keyboard.press('ArrowRight');
	await expect.poll(() => chosen.innerText()).not.toBe(before);
	expect(page.url()).toContain(`#figure-${figures[at]!.id}`);
	await positions.first().click();
	await page.keyboard.press('ArrowRight');
	await expect.poll(() => page.url()).toContain(`#figure-${figures[at + 1]!.id}`);

	await page.emulateMedia({ media: 'print' });
	expect(await page.locator('.essay-figure:visible').count()).toBe(figures.length);
});

test('the start page and the search link to the essay', async () => {
	const page = await site.open('', { reducedMotion: 'reduce' });
	expect(await page.getByRole('link', { name: english.title }).getAttribute('href')).toBe(PAGE);
	const { id, title } = english.steps[2]!;
	await page.keyboard.press('Alt+/');
	await page.locator('dialog input').fill(title);
	await page.locator(`dialog a[href="${PAGE}#${id}"]`).click();
	await page.locator(`#${id}:target`).waitFor();
});
