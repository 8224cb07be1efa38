import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { cheatSheet as words } from '../../../src/languages/en/cheat-sheet.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { cheatSheet as chinese } from '../../../src/languages/zh-CN/cheat-sheet.ts';
import { LANGUAGES } from '../../../src/core/locale/languages.ts';
import { axe, isFocused, OUTPUT, useSite } from '../support/site.ts';
import { chooseLanguage } from '../support/workspace.ts';

const site = useSite().withoutMotion();
const TITLES = { en: words.title, 'zh-CN': chinese.title };

it('is reached from a lesson and through the search, and leads to a step', async () => {
	const page = await site.open('#/lesson/first-swarm');
	await page.locator('#lesson .stuck').click();
	await page.getByRole('menuitem', { name: en.top.cheatSheet }).click();
	await page.getByRole('heading', { name: words.title }).waitFor();
	expect(page.url()).toMatch(/#\/cheat-sheet$/);
	expect(await axe(page)).toEqual([]);

	await page.keyboard.press('/');
	await page.keyboard.type('swarm unlock-key');
	await page.locator('dialog a[href^="#/cheat-sheet/"]').first().waitFor();
	await page.locator('dialog a[href="#/cheat-sheet/docker-swarm-unlock-key"]').press('Enter');
	const entry = page.locator('[data-entry=docker-swarm-unlock-key]');
	await expect.poll(() => isFocused(entry)).toBe(true);
	const title = await entry.locator('.step').textContent();
	await page.keyboard.press('Enter');
	await expect.poll(() => page.locator('#lesson h1').textContent()).toBe(title);
});

it('fits a phone, and prints on two pages of A4 and of Letter in each language', async () => {
	const page = await site.open('#/cheat-sheet', { viewport: { width: 320, height: 700 }, colorScheme: 'dark' });
	mkdirSync(OUTPUT, { recursive: true });
	for (const language of LANGUAGES) {
		if (language !== 'en') await chooseLanguage(page, language);
		await page.getByRole('heading', { name: TITLES[language] }).waitFor();
		await page.waitForSelector('[data-entry]');
		expect(await page.locator('main').evaluate((main) => main.scrollWidth - main.clientWidth)).toBe(0);
		for (const format of ['A4', 'Letter']) {
			const pdf = await page.pdf({ format, path: join(OUTPUT, `cheat-sheet-${language}-${format}.pdf`) });
			expect(pdf.toString('latin1').match(/\/Type \/Page\b/g), `${language}, ${format}`).toHaveLength(2);
		}
	}
});
