// Tests that the focus and the buttons don't move unexpectedly.
import { expect, it } from 'vitest';
import { page as en } from '../../../src/languages/en/page.ts';
import { enterTerminal, prompted, shows, typeLine, useSite } from '../support/site.ts';
import { showPane } from '../support/touch.ts';
import { pauseClock, waitForLayout } from '../support/waits.ts';
import { openExtra } from '../support/workspace.ts';

const site = useSite().withoutMotion();

it("typing goes to the terminal after a click on a time button, a paused command shows a note, and Undo doesn't move", async () => {
	const page = await site.open('#/lesson/first-swarm');
	await enterTerminal(page, 'mgr1');
	await typeLine(page, 'sleep 100');
	await page.locator('#lesson h1').click();
	const skip = page.locator('.skip-wait');
	await skip.click();
	await prompted(page, 'mgr1');
	await expect.poll(() => skip.getAttribute('aria-disabled')).toBe('true');
	await skip.click({ force: true });

	await pauseClock(page);
	await typeLine(page, 'sleep 0.1; echo $((6*7))');
	const note = page.locator('#terminal .hanging');
	await expect.poll(() => note.textContent()).toContain('Time is paused');
	await site.picture(page, 'paused-command');
	await note.getByRole('button', { name: en.time.play }).click();
	await shows(page, 'mgr1', '42');
	await typeLine(page, 'true');

	await page.setViewportSize({ width: 390, height: 844 });
	await page.waitForSelector('[data-front]');
	// On a phone, a lesson only has the time bar below the enlarged diagram.
	await showPane(page, 'diagram');
	await openExtra(page, 'timeline');
	const undo = page.getByRole('button', { name: en.timeMachine.undo });
	await waitForLayout(page);
	const place = await undo.boundingBox();
	await undo.click();
	await page.locator('.redo').waitFor();
	expect(await undo.boundingBox()).toEqual(place);
});
