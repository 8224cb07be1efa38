import type { Page } from 'playwright';
import { describe, expect, it } from 'vitest';
import { page as en } from '../../src/languages/en/page.ts';
import { page as zhCN } from '../../src/languages/zh-CN/page.ts';
import { axe, isFocused, startSandbox, useSite } from './site.ts';
import { waitForAnimations, waitVirtual } from './waits.ts';
import { clusterChip, openExtra } from './workspace.ts';

/** The start page and the search. */
const site = useSite();

const heading = (page: Page) => expect.poll(() => page.locator('#lesson h1').textContent());
const results = (page: Page) => page.locator('dialog .results a');

describe('the start page', () => {
	it('lets a newcomer choose between the first lesson, the courses and the sandbox', async () => {
		const page = await site.open('');
		expect(await page.title()).toContain(en.contents.title);
		expect(await page.locator('.courses a').count()).toBe(5);
		expect(await page.getByRole('button', { name: en.contents.resume }).count()).toBe(0);
		await page.getByRole('link', { name: en.home.sandboxOpen }).click();
		await page.waitForSelector('.go .button');
		await page.goBack();
		await page.locator('.courses a').first().click();
		await expect.poll(() => page.evaluate(() => document.activeElement?.textContent)).toContain('Deep dive');
		await page.locator('header .mark').click();
		await page.getByRole('link', { name: en.home.begin, exact: true }).click();
		await heading(page).toBe('Create a swarm');
		expect(await clusterChip(page)).toContain('Docker 28.2');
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
		await startSandbox(page, 1, 1);
		await page.evaluate(() => window.swarmlab.type('docker service create -d --name kept nginx\r', { node: 'mgr1' }));
		await expect.poll(() => page.evaluate(() => JSON.stringify(localStorage))).toContain('kept');
		await page.goto(`${site.origin}/`);
		await page.getByRole('button', { name: en.home.sandboxResume }).click();
		await expect
			.poll(() => page.evaluate(() => window.swarmlab.run('docker service ls', { node: 'mgr1' })))
			.toMatchObject({ stdout: expect.stringContaining('kept') });
	});

	it('opens another lesson with its time running', async () => {
		const page = await site.open('#/lesson/first-swarm');
		await page.locator('header .mark').click();
		await page.waitForSelector('.courses');
		await page.evaluate(() => (location.hash = '#/lesson/access-mesh'));
		await heading(page).toBe('Keep containers off the manager');
		await openExtra(page, 'timeline');
		await expect.poll(() => page.locator('#time').getAttribute('data-playing')).toBe('true');
		await waitVirtual(page, 500);
	});

	it('still opens every address from before', async () => {
		const page = await site.open('#/contents');
		for (const [hash, there] of [
			['#/lesson/pi-swarm-mode/scale', '#lesson'],
			['#/contents', '.legend'],
			['#/sandbox', '.go .button'],
			['#/lesson', '#lesson'],
			['#/anything', '#lesson'],
			['#/', '.courses']
		] as const) {
			await page.evaluate((to) => (location.hash = to), hash);
			await page.waitForSelector(there);
		}
	});

	it('is opened by its link, even if a lesson turns to another step at that moment', async () => {
		const page = await site.open('#/lesson/first-swarm/init');
		await page.evaluate(() => window.swarmlab.run('docker swarm init', { node: 'mgr1' }));
		await page.getByRole('button', { name: /^Next: / }).click();
		await heading(page).toBe('Add two machines');
		await page.getByRole('button', { name: en.step.back, exact: true }).evaluate((back) => {
			location.hash = '#/';
			(back as HTMLElement).click();
		});
		await page.waitForSelector('.courses');
		expect(new URL(page.url()).hash).toBe('#/');
	});
});

describe('the search', () => {
	it('opens with a slash, finds a step while one types, and opens it with Enter', async () => {
		const page = await site.open('');
		await page.keyboard.press('/');
		await page.keyboard.type('leaked token');
		await expect.poll(() => results(page).first().textContent()).toContain('Replace a leaked token');
		expect(await results(page).first().locator('mark').first().textContent()).toMatch(/leaked|token/);
		await site.picture(page, 'search-results');
		await page.keyboard.press('Enter');
		await heading(page).toBe('Replace a leaked token');
		expect(await page.locator('dialog').count()).toBe(0);
		await expect.poll(() => isFocused(page.locator('#lesson h1'))).toBe(true);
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
		expect(await page.locator('dialog').textContent()).toContain(en.search.explained);
		await page.getByRole('button', { name: en.search.back }).click();
		await expect.poll(() => isFocused(term)).toBe(true);
		await page.keyboard.press('Escape');
		await expect.poll(() => page.locator('dialog').count()).toBe(0);
	});

	it('works in Chinese, and says so when it finds nothing', async () => {
		const page = await site.open('', { locale: 'zh-CN' });
		await page.getByRole('button', { name: zhCN.search.field }).click();
		await page.locator('dialog input').fill('泄露的令牌');
		await expect.poll(() => results(page).first().textContent()).toContain('更换泄露的令牌');
		await page.locator('dialog input').fill('钢琴');
		await expect.poll(() => page.locator('dialog [role=status]').textContent()).toBe(zhCN.search.none('钢琴'));
	});

	it('loads nothing before somebody searches', async () => {
		const page = await site.open('');
		const loaded = () =>
			page.evaluate(
				() => performance.getEntriesByType('resource').filter(({ name }) => name.includes('/lessons/search-')).length
			);
		expect(await loaded()).toBe(0);
		await page.keyboard.press('/');
		await expect.poll(loaded).toBe(1);
	});
});

it('the start page and the search have nothing serious for axe, at any size and in both languages', async () => {
	let looks = 0;
	for (const locale of ['en-US', 'zh-CN']) {
		const page = await site.open('', { locale });
		for (const colorScheme of ['light', 'dark'] as const) {
			for (const width of [1440, 1024, 390]) {
				await page.emulateMedia({ colorScheme });
				await page.setViewportSize({ width, height: 900 });
				for (const part of ['home', 'search']) {
					if (part === 'search') {
						await page.keyboard.press('/');
						await page.locator('dialog input').fill(locale === 'en-US' ? 'leader' : '领导者');
						await results(page).first().waitFor();
					}
					await waitForAnimations(page);
					await site.picture(page, `${part}-${locale}-${colorScheme}-${width}`);
					expect(await axe(page), `${part} ${locale} ${colorScheme} ${width}`).toEqual([]);
					expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)).toBe(true);
					looks++;
				}
				await page.keyboard.press('Escape');
				await expect.poll(() => page.locator('dialog').count()).toBe(0);
			}
		}
		await page.context().close();
	}
	console.log(`start page and search: axe looked ${looks} times`);
	expect(looks).toBe(24);
});
