import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import type { Snapshot } from '../../../src/core/lesson/snapshot/snapshot.ts';
import { film } from '../../../src/languages/en/film.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { watch as t } from '../../../src/languages/en/watch.ts';
import { axe, enterTerminal, screen, shows, useSite } from '../support/site.ts';
import { lookOutFor } from '../support/waits.ts';

const site = useSite().withoutMotion();

const heading = (page: Page) => expect.poll(() => page.locator('#lesson h1').textContent());
const holdsAt = (page: Page, kind: string) => page.waitForSelector(`[data-watch=${kind}]`);
const stored = (page: Page) => page.evaluate(() => ({ ...localStorage }));
const ticks = async (page: Page): Promise<unknown> =>
	(JSON.parse((await stored(page))['swarmlab.progress.first-swarm'] as string) as { done: unknown }).done;

/**
 * Stops the film as soon as it shows `caption`. The page does that itself, because the film would go on during a round trip.
 * @param key the key that stops the film. Without one, `window.swarmlab` pauses it.
 */
async function stopAt(page: Page, caption: string, key?: string): Promise<void> {
	await page.evaluate(
		([text, pressed]) =>
			new MutationObserver((_, observer) => {
				if (!document.querySelector('.film')?.textContent.includes(text)) return;
				observer.disconnect();
				if (!pressed) return window.swarmlab.pause();
				document.activeElement!.dispatchEvent(new KeyboardEvent('keydown', { key: pressed, bubbles: true }));
			}).observe(document, { subtree: true, childList: true, characterData: true }),
		[caption, key] as const
	);
}

it("plays a lesson's film up to its challenge, holds at predictions, and leaves the learner's work alone", async () => {
	const page = await site.open('#/lesson/first-swarm');
	await page.evaluate(() => window.swarmlab.run('docker swarm init; touch mine', { node: 'mgr1' }));
	await page.getByRole('button', { name: /^Next: / }).click();
	await heading(page).toBe('Add two machines');
	await stopAt(page, 'wrk1 asked to join the swarm.', 'PageDown');
	await page.locator('#lesson .stuck').click();
	await page.getByRole('menuitem', { name: en.step.watch, exact: true }).click();
	await holdsAt(page, 'film');
	const before = await stored(page);
	expect(new URL(page.url()).hash).toBe('#/lesson/first-swarm/_watch.join');
	await page.waitForSelector('.film[data-playing=false]');
	expect(await page.getByRole('button', { name: film.play, exact: true }).count()).toBe(1);

	// The arrow keys go from step to step.
	const scrubber = page.getByRole('slider', { name: film.position });
	for (const title of ['Run a web server', 'Run six copies', 'Cut the power']) {
		await scrubber.press('ArrowRight');
		expect(await scrubber.getAttribute('aria-valuetext')).toBe(title);
	}
	await holdsAt(page, 'question');
	expect(await axe(page)).toEqual([]);
	await page.getByLabel(film.speed).selectOption('2');
	const hasGoneOn = await lookOutFor(page, '.film', 'The leader marked wrk2 Down');
	await page.getByRole('button', { name: 'Six', exact: true }).click();
	await hasGoneOn();
	await scrubber.press('End');
	await page.getByRole('button', { name: t.tryChallenge }).waitFor();
	expect(await axe(page)).toEqual([]);
	expect(await stored(page)).toEqual(before);

	await page.getByRole('button', { name: t.exit }).click();
	await heading(page).toBe('Add two machines');
	await page.getByRole('button', { name: t.left.goOn }).waitFor();

	await page.goto('about:blank');
	await page.goto(`${site.origin}/#/lesson/first-swarm/_watch.lose`);
	await holdsAt(page, 'question');
	await page.getByRole('button', { name: t.try }).click();
	await heading(page).toBe('Cut the power');
	await page.getByText(t.takenOver.title).waitFor();
	await enterTerminal(page, 'mgr1');
	await page.keyboard.type('docker service ls; ls\r');
	await shows(page, 'mgr1', '6/6');
	expect(await ticks(page)).toEqual(['init']);
	expect(await screen(page, 'mgr1')).not.toContain('mine');
	await page.getByRole('button', { name: t.takenOver.back }).waitFor();

	// A new tab has no sessionStorage. It resumes the newer work, and offers the older.
	await page.evaluate(() => window.swarmlab.run('touch newer', { node: 'mgr1' }));
	// The browser only gives a page that's being left a moment to save.
	await expect.poll(async () => Object.values(await stored(page)).join()).toContain('touch newer');
	await page.goto('about:blank');
	await page.addInitScript(() => sessionStorage.clear());
	await page.goto(`${site.origin}/#/lesson/first-swarm`);
	await heading(page).toBe('Cut the power');
	expect((await page.evaluate(() => window.swarmlab.run('ls', { node: 'mgr1' }))).stdout).toBe('newer\n');
	await page.getByRole('button', { name: en.otherTab.lesson.open }).click();
	await heading(page).toBe('Add two machines');
	expect((await page.evaluate(() => window.swarmlab.run('ls', { node: 'mgr1' }))).stdout).toContain('mine');
});

it("window.swarmlab reads the film's cluster, and a command takes over where the film is", async () => {
	const page = await site.open('#/lesson/first-swarm/_watch.scale');
	const desired = (): Promise<unknown> =>
		page.evaluate(async () => ((await window.swarmlab.snapshot()) as Snapshot).services['web']?.desired);
	expect(await desired()).toBe(1);
	await stopAt(page, 'The emptiest machines go first.');
	await page.locator('.film .choices').getByRole('button', { name: 'wrk2' }).click();
	await page.locator('.film[data-playing=false]').getByText('The emptiest machines go first.').waitFor();
	await page.keyboard.press('PageUp');
	await page.keyboard.press('PageDown');
	expect(await desired()).toBe(6);
	const format = '{{.Spec.Mode.Replicated.Replicas}}';
	const { stdout } = await page.evaluate(
		(line) => window.swarmlab.run(line, { node: 'mgr1' }),
		`docker service inspect -f '${format}' web`
	);
	expect(stdout).toBe('6\n');
	await heading(page).toBe('Run six copies');
});

it("doesn't start for an incident or a challenge, even by address", async () => {
	const page = await site.open('#/lesson/first-swarm/_watch.back');
	await heading(page).toBe('Use the machine again');
	expect(await page.locator('[data-watch], footer .watch').count()).toBe(0);
	await page.locator('#lesson .stuck').click();
	await page.getByRole('menuitem', { name: en.step.again }).waitFor();
	expect(await page.getByRole('menuitem', { name: en.step.watch, exact: true }).count()).toBe(0);
	await page.keyboard.press('Escape');
	await page.evaluate(() => (location.hash = '#/lesson/incident-no-leader/_watch'));
	await heading(page).not.toBe('Use the machine again');
	expect(await page.locator('[data-watch], footer .watch').count()).toBe(0);
});
