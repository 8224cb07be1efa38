import type { Page } from 'playwright';

/** Chooses an item of the "Stuck?" menu. */
export async function chooseWhenStuck(page: Page, name: string): Promise<void> {
	await page.locator('#lesson .stuck').click();
	await page.getByRole('menuitem', { name }).click();
}
