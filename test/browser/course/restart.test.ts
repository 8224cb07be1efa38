import { expect, it } from 'vitest';
import { page as en } from '../../../src/languages/en/page.ts';
import { useSite } from '../support/site.ts';
import { waitForPage } from '../support/waits.ts';

const site = useSite().withoutMotion();

it('ticks no goal if a step is restarted while the earlier ones are still being played', async () => {
	const page = await site.open('#/contents');
	await page.evaluate(() => (location.hash = '#/lesson/first-swarm/back'));
	await page.getByRole('button', { name: en.step.stuck.title }).click();
	await page.getByRole('menuitem', { name: en.step.again }).click();
	await waitForPage(page);
	await page.getByRole('button', { name: en.predict.skip, exact: true }).click();
	// This goal is true in the earlier steps, until the power is cut.
	await page.locator('#goals').getByText('Turn wrk2 back on').first().waitFor();
	expect(await page.locator('[data-ahead-of-step]').count()).toBe(0);
});
