import type { Locator, Page } from 'playwright';
import type { OptionalPanel } from '../../../src/app/state/workspace.svelte.ts';
import type { DiagramName } from '../../../src/core/lesson/lesson-types.ts';
import { LANGUAGE_INFO, type Language } from '../../../src/core/locale/languages.ts';
import { page as en } from '../../../src/languages/en/page.ts';

// Helpers that open the page's panels and menus as a learner would. They work in every layout and language.

/** Opens an optional panel, unless it's already open. Opening one of the two Raft panels also switches to the Raft diagram. */
export async function openExtra(page: Page, extra: OptionalPanel): Promise<void> {
	if (extra === 'timeline') {
		await page.waitForSelector('#time, .time-tools');
		if ((await page.locator('#time').count()) === 0) {
			const button = page.locator('.time-tools .opens');
			// In a puzzle, the timeline is only in the menu.
			await ((await button.count()) > 0 ? button : (await openMore(page)).locator('[data-switch=timeline]')).click();
		}
		await page.waitForSelector('#time[data-playing]');
		return;
	}
	const row = (await openMore(page)).locator(`[data-switch=${extra}]`);
	if ((await row.getAttribute('aria-checked')) === 'true') await page.keyboard.press('Escape');
	else await row.click();
}

/** Opens and returns the "More" menu beside the diagrams' tabs. */
export async function openMore(page: Page): Promise<Locator> {
	await page.locator('#diagram .bar .more').click();
	const menu = page.locator('#diagram .bar [role=menu]');
	await menu.waitFor();
	return menu;
}

/** Clicks an item in the diagrams' "More" menu. */
export async function fromMore(page: Page, text: string | RegExp): Promise<void> {
	await (await openMore(page)).locator('.row').filter({ hasText: text }).first().click();
}

/** Shows a diagram by its tab, or from "More" if it has none. */
export async function chooseDiagram(page: Page, name: DiagramName): Promise<void> {
	await page.waitForSelector('#diagram [role=tab]');
	const tab = page.locator(`#diagram [role=tab][data-name=${name}]`);
	if ((await tab.count()) > 0) await tab.click();
	else await (await openMore(page)).locator(`[data-diagram=${name}]`).click();
}

/** Opens and returns the top bar's menu. */
export async function openMenu(page: Page): Promise<Locator> {
	const menu = page.locator('header .page-menu');
	if ((await menu.count()) === 0) await page.locator('header [data-menu]').click();
	return menu;
}

/** Chooses a row or a theme in the top bar's menu, and leaves the menu closed. */
export async function fromMenu(page: Page, text: string): Promise<void> {
	const menu = await openMenu(page);
	await menu.getByText(text, { exact: true }).first().click();
	if ((await menu.count()) > 0) await page.keyboard.press('Escape');
}

/** Returns the menu's summary of the cluster: its size, Docker version and seed. */
export async function clusterChip(page: Page): Promise<string> {
	const text = await (await openMenu(page)).locator('.chip').innerText();
	await page.keyboard.press('Escape');
	return text;
}

/** Switches the language with the top bar's button, or through the menu on phones. */
export async function chooseLanguage(page: Page, language: Language): Promise<void> {
	const button = page.locator(`header .tools > button[lang=${language}]`);
	if ((await button.count()) > 0) await button.click();
	else await fromMenu(page, LANGUAGE_INFO[language].short);
}

/** Opens the step's next hint through the "Stuck?" menu, by keyboard. */
export async function showHint(page: Page): Promise<void> {
	await page.getByRole('button', { name: en.step.stuck.title }).press('Enter');
	await page.getByRole('menuitem', { name: en.step.hint }).press('Enter');
}

/** Skips the current step through the "Stuck?" menu, by keyboard, and waits for the next one. */
export async function skipStep(page: Page): Promise<void> {
	const title = await page.locator('#lesson h1').textContent();
	await page.getByRole('button', { name: en.step.stuck.title }).press('Enter');
	await page.getByRole('menuitem', { name: en.step.nextAnyway }).press('Enter');
	await page.waitForFunction((before) => document.querySelector('#lesson h1')?.textContent !== before, title);
}
