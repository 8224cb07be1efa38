import { expect, it } from 'vitest';
import { turn as t } from '../../../src/languages/en/turn.ts';
import { axe, prompted, typeLine, useSite } from '../support/site.ts';
import { showPane } from '../support/touch.ts';

const site = useSite().withoutMotion();

it("describes a command in words, accepts the learner's own version, and reveals the card by keyboard", async () => {
	const page = await site.open('#/lesson/ship-changes');
	const turns = page.getByRole('group', { name: t.title });
	await prompted(page, 'mgr1');
	await turns
		.first()
		.getByRole('button', { name: t.terminal('mgr1') })
		.click();
	expect(await page.locator('#lesson').innerHTML()).not.toMatch(/stack deploy|service scale/);
	await typeLine(page, 'docker stack deploy shop --compose-file compose.yaml');
	await turns.first().getByText(t.done, { exact: true }).waitFor();
	expect(await turns.last().getAttribute('data-next')).toBe(t.title);

	await turns.last().getByRole('button', { name: t.show.command }).press('Enter');
	await page.keyboard.press('Tab');
	expect(await page.locator(':focus').innerText()).toContain('docker service scale shop_poll=5');
	expect(await axe(page)).toEqual([]);
	await site.picture(page, 'turns/revealed');

	// On a phone, the machine's button leads to the command field, even if the field's code arrives after the click.
	const { promise: held, resolve: release } = Promise.withResolvers<void>();
	await page.route('**/small-screen-*.js', (route) => held.then(() => route.continue()));
	await page.setViewportSize({ width: 390, height: 844 });
	await showPane(page, 'lesson');
	await turns
		.last()
		.getByRole('button', { name: t.terminal('mgr1') })
		.click();
	await turns.last().waitFor({ state: 'hidden' });
	expect(await page.locator('#terminal .line').count()).toBe(0);
	release();
	await page.locator('#terminal .line textarea:focus').waitFor();
});
