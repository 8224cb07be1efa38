// Tests the start page and the search.
import type { Page } from 'playwright';
import { describe, expect, it } from 'vitest';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { MILESTONES } from '../../../src/core/lesson/incident/incident.ts';
import { mainSteps } from '../../../src/core/lesson/lesson-types.ts';
import { variantOf } from '../../../src/core/lesson/incident/variant.ts';
import { demo as demoWords } from '../../../src/languages/en/demo.ts';
import { incident as enIncident } from '../../../src/languages/en/incident.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { search as enSearch } from '../../../src/languages/en/search.ts';
import { search as zhSearch } from '../../../src/languages/zh-CN/search.ts';
import { film as filmWords } from '../../../src/languages/en/film.ts';
import { COURSE, courseLesson } from '../../course/course.ts';
import { incidents } from '../../course/incidents/incidents.ts';
import { axe, isFocused, startSandbox, useSite } from '../support/site.ts';
import { lookOutFor, waitVirtual } from '../support/waits.ts';
import { clusterChip, openExtra } from '../support/workspace.ts';

const site = useSite().withoutMotion();

/** Browser options that allow animations, which the start page's tour needs in order to autoplay. */
const MOVING = { reducedMotion: 'no-preference' } as const;

const heading = (page: Page) => expect.poll(() => page.locator('#lesson h1').textContent());
const results = (page: Page) => page.locator('dialog .results a');

describe('the start page', () => {
	it('shows a newcomer one button and three other ways in, and leads to each of them', async () => {
		const page = await site.open('', MOVING);
		expect(await page.title()).toContain(en.contents.title);
		const begin = page.getByRole('link', { name: en.home.begin });
		await begin.waitFor();
		expect(await page.locator('main .primary').allTextContents()).toEqual([en.home.begin]);
		expect(await page.locator('a[href="#/lesson/first-swarm"]').count()).toBe(1);
		expect(await page.locator('.ways-in strong').allTextContents()).toEqual([
			en.home.articles,
			en.home.incidents,
			en.home.stack
		]);
		expect((await page.getByRole('link', { name: en.home.drill }).boundingBox())!.y).toBeLessThan(700);
		await page.locator('.ways-in summary').press('Enter');
		expect(await page.locator('.articles cite').allTextContents()).toEqual([
			'Docker Deep Dive, chapter 10',
			'How to reach a service in Docker Swarm',
			'Swarm in plain terms',
			'More Microservices Bliss with Docker 1.12 and Swarm only',
			'A first try of Docker swarm mode'
		]);
		const articles = await page.locator('.articles a').all();
		expect(await Promise.all(articles.map((link) => link.getAttribute('href')))).toEqual(
			['deep-dive', 'accessing-services', 'classic-swarm', 'pi-swarm-mode', 'quick-start'].map(
				(id) => `#/article/${id}`
			)
		);
		expect((await articles.at(-1)!.boundingBox())!.y).toBeLessThan(700);
		expect(await page.getByRole('button', { name: en.contents.resume }).count()).toBe(0);
		await page.getByRole('link', { name: en.home.incidents }).click();
		await expect
			.poll(() => page.locator('.level:visible').allInnerTexts())
			.toEqual([1, 2, 3].map(enIncident.difficulty));
		await page.getByText("The ferry's departures show up at one pier").waitFor();
		await page.goBack();
		await page.getByRole('link', { name: en.home.stack }).click();
		await page.waitForSelector('.go .button');
		await page.goBack();
		await page.getByRole('link', { name: en.home.all }).click();
		await page.waitForSelector('.legend');
		await page.locator('header .mark').click();
		await begin.click();
		await heading(page).toBe('Create a swarm');
		expect(await clusterChip(page)).toContain('Docker 29');
	});

	it('recommends one lesson after the core', async () => {
		const page = await site.open('');
		const core = COURSE.files.filter(({ id, language }) => language === 'en' && !COURSE.course.electives!.includes(id));
		const stored = core.map(courseLesson).map(({ id, steps }) => {
			const done = mainSteps(steps).map((step) => step.id);
			return [
				`swarmlab.progress.${id}`,
				JSON.stringify({ step: done.at(-1), done, assisted: [], answers: {} })
			] as const;
		});
		await page.evaluate((all) => all.forEach(([key, value]) => localStorage.setItem(key, value)), stored);
		await page.reload();
		await expect.poll(() => page.locator('main .current').textContent()).toContain(en.home.afterCore);
		expect(await page.locator('main .primary').getAttribute('href')).toBe('#/lesson/live-servers');
	});

	it('opens the menu at the open lesson, and leads from an incident to the core', async () => {
		const page = await site.open('#/lesson/access-updates');
		await page.locator('header .title').click();
		const current = page.locator('.row[aria-current=true]');
		await expect.poll(() => isFocused(current)).toBe(true);
		const [row, menu] = await Promise.all([current.boundingBox(), page.locator('header [role=menu]').boundingBox()]);
		expect(row!.y + row!.height).toBeLessThanOrEqual(menu!.y + menu!.height);
		expect(await page.locator('header .stage').allTextContents()).toEqual(['Deep dive', 'Accessing services']);
		// Solve an incident, because it only suggests what to do next once it's fixed.
		const last = 'incident-three-of-five';
		const play = new LessonPlay(variantOf(incidents((id) => id === last)[0]!.languages[0]!, 1));
		play.begin();
		play.attempt(play.lesson.steps[0]!.solutions[0]!);
		play.world.enterStep(MILESTONES.fixed);
		play.until(() => false, 1);
		const buffer = Buffer.from(JSON.stringify(play.world.recording()));
		await page
			.locator('header input[type=file]')
			.setInputFiles({ name: 'fixed.json', mimeType: 'application/json', buffer });
		await page.getByRole('button', { name: en.step.nextLesson('Your first swarm') }).click();
		await heading(page).toBe('Create a swarm');
	});

	it("has the tour's diagram, its button and the first lesson on a phone's first screen, and pauses out of view", async () => {
		const page = await site.open('', { ...MOVING, viewport: { width: 360, height: 640 }, hasTouch: true });
		await page.waitForSelector('.demo[data-playing=true]');
		for (const part of ['[data-diagram]', '.actions button', 'a[href="#/lesson/first-swarm"]']) {
			const { y, height } = (await page.locator(`.demo ${part}`).boundingBox())!;
			expect(y + height, part).toBeLessThan(640);
		}
		await page.locator('.only').scrollIntoViewIfNeeded();
		await page.waitForSelector('.demo[data-playing=false]');
		await page.locator('h1').scrollIntoViewIfNeeded();
		await page.waitForSelector('.demo[data-playing=true]');
	});

	it('takes returning visitors back to their step, and to their sandbox', async () => {
		const page = await site.open('#/lesson/first-swarm');
		await page.evaluate(() => window.swarmlab.run('docker swarm init', { node: 'mgr1' }));
		await page.getByRole('button', { name: /^Next: / }).click();
		await heading(page).toBe('Add two machines');
		await page.goto(`${site.origin}/`);
		await page.reload();
		expect(await page.locator('main .current').textContent()).toContain('Your first swarm, step 2 of 6');
		await page.getByRole('button', { name: en.contents.resume }).click();
		await heading(page).toBe('Add two machines');

		await page.goto(`${site.origin}/#/sandbox`);
		await startSandbox(page, 1, 0);
		await page.evaluate(() => window.swarmlab.type('docker service create -d --name kept nginx\r', { node: 'mgr1' }));
		await expect.poll(() => page.evaluate(() => JSON.stringify(localStorage))).toContain('kept');
		await page.goto(`${site.origin}/`);
		await page.getByRole('link', { name: en.home.sandboxResume }).click();
		await expect
			.poll(() => page.evaluate(() => window.swarmlab.run('docker service ls', { node: 'mgr1' })))
			.toMatchObject({ stdout: expect.stringContaining('kept') });
	});

	it('still opens the URLs of earlier versions', async () => {
		const page = await site.open('#/contents');
		for (const [hash, there] of [
			['#/lesson/pi-swarm-mode/scale', '#lesson'],
			['#/contents', '.legend'],
			['#/sandbox', '.go .button'],
			['#/lesson', '#lesson'],
			['#/anything', '#lesson'],
			['#/', '.ways-in']
		] as const) {
			await page.evaluate((to) => (location.hash = to), hash);
			await page.waitForSelector(there);
		}
	});

	it("opens from its link even if the step changes at the same moment, and doesn't leave the next lesson paused", async () => {
		const page = await site.open('#/lesson/first-swarm/join');
		await page.getByRole('button', { name: en.step.back, exact: true }).evaluate((back) => {
			location.hash = '#/';
			(back as HTMLElement).click();
		});
		await page.waitForSelector('.ways-in');
		expect(new URL(page.url()).hash).toBe('#/');

		await page.evaluate(() => (location.hash = '#/lesson/pi-swarm-mode'));
		await heading(page).toBe('Replace the proxy');
		await openExtra(page, 'timeline');
		await expect.poll(() => page.locator('#time').getAttribute('data-playing')).toBe('true');
		await waitVirtual(page, 500);
	});
});

describe('the tour on the start page', () => {
	const { captions } = demoWords;
	const caption = (page: Page) => expect.poll(() => page.locator('.demo .caption:visible').textContent());

	it('waits for the visitor with reduced motion, works with the keyboard, and has a text version', async () => {
		const page = await site.open('', { reducedMotion: 'reduce' });
		await page.waitForSelector('.demo[data-shot="0"][data-playing=false]');
		await caption(page).toContain(captions.start);
		await page.getByRole('button', { name: demoWords.pull }).press('Enter');
		await caption(page).toContain(captions.workerOff('wrk1'));
		await page.keyboard.press('Enter');
		await caption(page).toContain(captions.healing);
		await page.keyboard.press('PageDown');
		await caption(page).toContain(captions.request);
		await page.keyboard.press('PageUp');
		await caption(page).toContain(captions.healing);
		expect(await page.locator('.demo').getAttribute('data-playing')).toBe('false');
		await page.getByRole('button', { name: filmWords.asText }).click();
		await expect.poll(() => page.locator('.demo').getByRole('table').first().textContent()).toContain('web.8');
		expect(await axe(page)).toEqual([]);
		expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain('nginx');
		// The tour needs no worker. This is the spare one for the first lesson.
		await expect.poll(() => page.workers().length).toBe(1);
	});

	it('remembers a press on its still, keeps its size, and goes on by itself', async () => {
		const page = await site.open('#/contents', MOVING);
		const { promise: released, resolve: release } = Promise.withResolvers<void>();
		await page.route('**/tour/film-*', (route) => released.then(() => route.continue()));
		await page.evaluate(() => (location.hash = '#/'));
		await page.locator('.demo .still:visible', { hasText: 'web.8' }).waitFor();
		const before = await page.locator('.demo').boundingBox();
		await page.getByRole('button', { name: demoWords.pull }).click();
		const hasPulled = await lookOutFor(page, '.demo[data-shot] .caption', captions.workerOff('wrk1'));
		const hasGoneOn = await lookOutFor(page, '.demo[data-shot="2"]');
		release();
		await hasPulled();
		expect(await page.locator('.demo').boundingBox()).toEqual(before);
		await hasGoneOn();
	});
});

describe('the search', () => {
	it('loads when it opens with a slash, ranks current Docker first, and opens a step with Enter', async () => {
		const page = await site.open('');
		const loaded = () =>
			page.evaluate(
				() => performance.getEntriesByType('resource').filter(({ name }) => name.includes('/lessons/search-')).length
			);
		expect(await loaded()).toBe(0);
		await page.keyboard.press('Alt+/');
		await page.keyboard.type('raspberry');
		await expect.poll(() => results(page).first().textContent()).toContain('2016:');
		expect(await loaded()).toBe(1);
		await page.locator('dialog input').fill('create a swarm');
		await expect.poll(() => results(page).first().textContent()).toMatch(/^(?![^]*201[46]:)[^]*Create a swarm/);
		await page.locator('dialog input').fill('throw intruder');
		await expect.poll(() => results(page).first().textContent()).toContain('Throw out an intruder');
		expect(await results(page).first().locator('mark').first().textContent()).toMatch(/Throw|intruder/);
		await site.picture(page, 'search-results');
		await page.keyboard.press('Enter');
		await heading(page).toBe('Throw out an intruder');
		expect(await page.locator('dialog').count()).toBe(0);
		await expect.poll(() => isFocused(page.locator('#lesson h1'))).toBe(true);
	});

	it('answers plain questions with the import command and with the sandbox', async () => {
		const page = await site.open('#/contents');
		await page.keyboard.press('Alt+/');
		const field = page.locator('dialog input');
		await field.fill('import my swarm');
		await field.press('Enter');
		await page.getByText('swarmlab import --host').waitFor();
		expect(await axe(page)).toEqual([]);
		await field.fill('add a server');
		await field.press('Enter');
		await page.waitForURL(/#\/sandbox/);
		await page.waitForSelector('.go .button');
	});

	it('explains a term and leads to the steps that use it, with the arrow keys alone', async () => {
		const page = await site.open('#/contents');
		await page.getByRole('button', { name: en.search.title, exact: true }).click();
		await page.keyboard.type('quor');
		const term = page.locator('dialog [data-term=quorum]');
		await term.waitFor();
		await page.keyboard.press('ArrowDown');
		await expect.poll(() => isFocused(term)).toBe(true);
		await page.keyboard.press('Enter');
		await expect.poll(() => page.locator('dialog h2').textContent()).toContain('quorum');
		expect(await page.locator('dialog').textContent()).toContain(enSearch.explained);
		expect(await page.locator('dialog').textContent()).not.toMatch(/\p{Script=Han}/u);
		await page.getByRole('button', { name: enSearch.back }).click();
		await expect.poll(() => isFocused(term)).toBe(true);
		await page.keyboard.press('Escape');
		await expect.poll(() => page.locator('dialog').count()).toBe(0);
	});
});

it.each([
	{
		locale: 'en-US',
		colorScheme: 'light',
		width: 1440,
		typed: 'throw intruder',
		found: 'Throw out an intruder',
		t: enSearch
	},
	{ locale: 'zh-CN', colorScheme: 'dark', width: 390, typed: '赶走入侵者', found: '赶走入侵者', t: zhSearch }
] as const)(
	'the start page and the search fit $width px in $locale, and pass axe',
	async ({ locale, colorScheme, width, typed, found, t }) => {
		const page = await site.open('', { locale, colorScheme, viewport: { width, height: 900 } });
		async function look(part: string): Promise<void> {
			expect(await axe(page), part).toEqual([]);
			expect(await page.evaluate(() => document.documentElement.scrollWidth), part).toBe(width);
			await site.picture(page, `${part}-${locale}`);
		}
		await page.locator('.demo[data-shot]').waitFor();
		await look('home');
		await page.keyboard.press('Alt+/');
		await page.locator('dialog input').fill(typed);
		await expect.poll(() => results(page).first().textContent()).toContain(found);
		await look('search');
		await page.locator('dialog input').fill('钢琴');
		await expect.poll(() => page.locator('dialog [role=status]').textContent()).toBe(t.none('钢琴'));
	}
);
