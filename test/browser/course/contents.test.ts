// Tests the contents page: showing progress, resuming a lesson, and saving progress as a file.
import { describe, expect, it } from 'vitest';
import { page as en } from '../../../src/languages/en/page.ts';
import { waitForPage } from '../support/waits.ts';
import { axe, enterTerminal, textOf, typeLine, useSite, shows } from '../support/site.ts';
import { chooseLanguage, clusterChip, showHint } from '../support/workspace.ts';
import { widthsFor } from '../support/looks.ts';

const site = useSite().withoutMotion();

const cells = (page: Awaited<ReturnType<typeof site.open>>, lesson: string): Promise<(string | null)[]> =>
	page
		.locator(`.cells a[href^="#/lesson/${lesson}/"]`)
		.evaluateAll((links) => links.map((link) => link.getAttribute('aria-label')));

describe('the contents', () => {
	it('lead a newcomer to the core, fold the rest, and open any step from its cell', async () => {
		const page = await site.open('#/contents');
		expect(await page.locator('h1').textContent()).toBe(en.contents.title);
		await expect.poll(() => page.locator('.course a.title:visible').count()).toBe(12);
		expect((await cells(page, 'pi-swarm-mode')).filter((name) => !/to do|challenge$/.test(name!))).toEqual([]);
		const history = page.locator('details', { has: page.locator('#chapter-classic-swarm') });
		expect(await history.locator('summary').textContent()).toContain(en.home.optional);
		expect(await history.locator('h3').allTextContents()).toEqual([
			expect.stringContaining('Classic Swarm (2014)'),
			expect.stringContaining('Swarm mode preview (2016)'),
			expect.stringContaining('The first release (2016)')
		]);
		expect(await history.locator('.credit').count()).toBe(3);
		await page.getByRole('link', { name: en.contents.begin }).click();
		await page.waitForURL(/#\/lesson\/first-swarm/);
		await page.waitForSelector('#lesson');

		await page.evaluate(() => (location.hash = '#/contents'));
		await history.locator('summary').click();
		await page.locator('.cells a[href="#/lesson/pi-swarm-mode/info"]').click();
		await expect.poll(() => page.locator('#lesson h1').textContent()).toBe('Add the second machine');
		const said = await page.evaluate(() => window.swarmlab.run('docker node ls -q | wc -l', { node: 'pi6' }));
		expect(said).toMatchObject({ code: 0, stdout: '1\n' });
	});

	it('show the progress after a reload, save it as a file for another browser, and link to the last step', async () => {
		const page = await site.open('#/lesson/pi-swarm-mode/version');
		await enterTerminal(page, 'pi6');
		await typeLine(page, 'docker version');
		await expect.poll(() => page.locator('.goals li').textContent()).toContain('reached');
		await page.getByRole('button', { name: /^Next: / }).click();
		await expect.poll(() => page.locator('#lesson h1').textContent()).toBe('Create a swarm');
		await page.evaluate(() => (location.hash = '#/contents'));
		await page.waitForSelector('.card');
		expect(await page.locator('.card').textContent()).toContain('Create a swarm');
		expect((await cells(page, 'pi-swarm-mode')).slice(1, 4)).toEqual([
			'2. Check the Docker version, done',
			'3. Create a swarm, current step',
			'4. Add the second machine, to do'
		]);
		await site.picture(page, 'contents-begun');
		await page.reload();
		await page.waitForSelector('.card');

		const [download] = await Promise.all([
			page.waitForEvent('download'),
			page.getByRole('button', { name: en.contents.saveProgress }).click()
		]);
		const text = await textOf(download);
		const other = await site.open('#/contents');
		await other.setInputFiles('input[type=file]', {
			name: download.suggestedFilename(),
			mimeType: 'application/json',
			buffer: Buffer.from(text)
		});
		await expect.poll(() => other.locator('[role=alert]').first().textContent()).toContain('1 lesson');
		await expect.poll(async () => (await cells(other, 'pi-swarm-mode'))[1]).toBe('2. Check the Docker version, done');

		await page.locator('.card button').click();
		await expect.poll(() => page.locator('#lesson h1').textContent()).toBe('Create a swarm');
	});

	it('unfold the chapter that a link names, have the glossary in both languages, and pass axe', async () => {
		const page = await site.open('#/contents/deep-dive');
		await expect.poll(() => page.evaluate(() => document.activeElement?.textContent)).toContain('Run the cluster');
		expect(await page.locator('a[href="#/lesson/deep-dive-lock"]').isVisible()).toBe(true);
		for (const [language, name] of [
			['en', 'Glossary'],
			['zh-CN', '术语表']
		] as const) {
			if (language !== 'en') await chooseLanguage(page, language);
			await page.getByRole('button', { name }).click();
			await expect.poll(() => page.locator('dialog dt').count()).toBeGreaterThan(12);
			await page.keyboard.press('Escape');
		}
		for (const colorScheme of ['light', 'dark'] as const) {
			for (const width of widthsFor([1440, 390], colorScheme)) {
				await page.emulateMedia({ colorScheme });
				await page.setViewportSize({ width, height: 860 });
				expect(await axe(page), `${colorScheme} ${width}`).toEqual([]);
				expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
				await site.picture(page, `contents-${colorScheme}-${width}`);
			}
		}
	});
});

it("another lesson starts at its top with its own terminals, and without the last one's hints", async () => {
	// Both lessons have a step called "info", so the page can't detect the switch by the step's ID alone.
	const page = await site.open('#/lesson/pi-swarm-mode/info', { viewport: { width: 1200, height: 640 } });
	const text = page.locator('#lesson .scroll');
	await showHint(page);
	await expect.poll(() => page.locator('.ladder').textContent()).toContain('Hint 1');
	await page.keyboard.press('Alt+h');
	await expect.poll(() => page.locator('.ladder').textContent()).toContain('Hint 2');
	expect(await text.evaluate((element) => ((element.scrollTop = 80), element.scrollTop))).toBeGreaterThan(0);

	await page.evaluate(() => (location.hash = '#/lesson/quick-start-swarm/info'));
	await expect.poll(() => page.locator('#lesson h1').textContent()).toBe('Add two workers');
	await expect.poll(() => text.evaluate((element) => element.scrollTop)).toBe(0);
	expect(await page.locator('.ladder').count()).toBe(0);
	await waitForPage(page);
	await enterTerminal(page, 'moby');
	await typeLine(page, 'hostname');
	await shows(page, 'moby', /^moby$/m);
	expect(await clusterChip(page)).toMatch(/^3 machines.*1\.12\.3/);

	// The Browser gives way to the terminal of the lesson's first command.
	await page.locator('[role=tab][data-pane=web]').click();
	await page.evaluate(() => (location.hash = '#/lesson/deep-dive-managers'));
	await expect.poll(() => page.locator('#terminal [role=tab][aria-selected=true]').innerText()).toContain('mgr3');
});
