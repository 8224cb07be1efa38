import { expect, it } from 'vitest';
import { page as en } from '../../../src/languages/en/page.ts';
import { practice } from '../../../src/languages/en/practice.ts';
import { axe, enterTerminal, shows, typeLine, useSite } from '../support/site.ts';
import { waitForMachines } from '../support/waits.ts';

const site = useSite().withoutMotion();

/** Moves the page's date forward by 25 hours. Playwright's fake clock would also replace the running timers. */
function skipDay(): void {
	const now = Date.now.bind(Date);
	Date.now = () => now() + 25 * 3_600_000;
}

it('lets a learner try the challenge first, shows the ending, and offers the challenge afresh the next day', async () => {
	const page = await site.open('#/lesson/first-swarm', {
		viewport: { width: 1366, height: 768 },
		userAgent: 'AppleWebKit/605.1.15 Version/18.5 Safari/605.1.15'
	});
	await page.evaluate(() => {
		navigator.storage.persist = () => Promise.resolve(document.body.toggleAttribute('data-persists'));
	});
	const press = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
	const progress = (): Promise<unknown> =>
		page.evaluate(() => JSON.parse(localStorage.getItem('swarmlab.progress.first-swarm')!) as unknown);
	const card = page.locator('section:has(#home-practice)');
	async function goHome(): Promise<void> {
		await page.evaluate(() => (location.hash = '#/'));
		await page.locator('#home-go-on').waitFor();
	}
	async function solve(replicas: number): Promise<void> {
		// The last session's terminals stay on the page while the next one starts, and ignore keys. This call waits for the start.
		await page.evaluate(() => window.swarmlab.hash());
		await enterTerminal(page, 'mgr1');
		await typeLine(page, `fault power on wrk2; sleep 30; docker service scale web=${replicas}`);
		await page.evaluate(() => window.swarmlab.speed(100));
		await page.locator('#ending .incident a').waitFor({ state: 'attached' });
		await page.evaluate(() => window.swarmlab.speed(1));
	}

	await press(en.step.challengeFirst);
	await page.waitForURL(/back$/);
	await page.getByRole('button', { name: 'Two, like before' }).click();
	await solve(9);
	await expect.poll(progress).toMatchObject({ done: ['back'] });
	// Neither Safari's storage warning nor Firefox's prompt interrupts the success.
	expect(await page.locator('.storage, [data-persists]').count()).toBe(0);
	// The success, the closing text and the way on are in view. The rest is folded away below them.
	const hidden = (): Promise<string[]> =>
		page.locator('#ending :is(.success, .closing p, .following)').evaluateAll((all) => {
			const view = all[0]!.closest('.scroll')!.getBoundingClientRect();
			const isHidden = ({ top, bottom }: DOMRect): boolean => top < view.top || bottom > view.bottom;
			return all.filter((one) => isHidden(one.getBoundingClientRect())).map((one) => one.textContent);
		});
	await page.locator('#ending .following').waitFor();
	expect(await page.locator('#ending').innerText()).toMatch(
		new RegExp(`^${practice.success}[^]*survived[^]*Next is[^]*${practice.keyPoints}\\s+${practice.more(true, true)}$`)
	);
	await expect.poll(hidden).toEqual([]);
	expect(await axe(page)).toEqual([]);
	await page.setViewportSize({ width: 390, height: 760 });
	await page.locator('.narrow #ending').waitFor();
	// A phone keeps the diagram on top, which leaves room for the success and the closing text.
	await expect.poll(async () => (await hidden()).filter((text) => !text.startsWith('Next is'))).toEqual([]);
	await page.setViewportSize({ width: 1366, height: 768 });
	await page.locator('#ending').getByText(practice.more(true, true)).click();
	await page.locator('#ending .missed', { hasText: 'Two, like before' }).waitFor();
	await page.locator('#ending .incident a').waitFor();
	expect(await page.locator('#ending .deeper a').getAttribute('href')).toBe('#/article/deep-dive/build');
	await goHome();
	expect(await card.count()).toBe(0);

	const before = await progress();
	await page.addInitScript(skipDay);
	await page.evaluate(skipDay);
	await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
	await card.getByText(practice.why.question).waitFor();
	await card.getByRole('link').click();
	await page.getByText(practice.note).waitFor();
	await press(en.predict.skip);
	await press(en.step.stuck.title);
	await page.getByRole('menuitem', { name: en.step.stuck.solution }).click();
	await solve(12);
	expect(await page.locator('#lesson').innerText()).not.toContain('next lesson');
	await page.reload();
	await page.getByText(practice.note).waitFor();
	await shows(page, 'mgr1', 'web=12');
	await goHome();
	expect([await card.count(), await progress()]).toEqual([0, before]);

	await page.evaluate(() => (location.hash = '#/lesson/first-swarm'));
	await page.locator('#ending').waitFor();
	await shows(page, 'mgr1', 'web=9');
	await press(en.step.lessonFirst);
	await page.waitForURL(/init$/);
	await press(en.step.kept.back);
	await page.locator('#ending').waitFor();
	await goHome();
	expect(await progress()).toMatchObject({ done: ['back'], assisted: [] });
});

it('marks the incident that a lesson prepares for, and practises the steps that needed a hint', async () => {
	const page = await site.open('#/contents');
	await page.evaluate(() => {
		const done = ['init', 'join', 'service', 'scale', 'lose', 'back'];
		const progress = { step: 'back', done, assisted: [], answers: {} };
		localStorage.setItem('swarmlab.progress.first-swarm', JSON.stringify(progress));
		localStorage.setItem('swarmlab.practice.first-swarm', JSON.stringify({ hinted: ['init', 'scale'] }));
	});
	await page.reload();
	await expect.poll(() => page.locator('.indented').innerText()).toContain(en.contents.ready);
	await page.evaluate(() => (location.hash = '#/'));
	await page.getByRole('link', { name: practice.start }).click();
	await waitForMachines(page);
	await expect
		.poll(() => page.locator('#lesson footer button').allInnerTexts())
		.toEqual([en.step.stuck.title, en.step.onward]);
	await page.evaluate(() => window.swarmlab.run('docker swarm init', { node: 'mgr1' }));
	await page.getByRole('button', { name: en.step.next('Run six copies') }).click();
	await page.getByRole('heading', { name: 'Run six copies' }).waitFor();
	await waitForMachines(page);
	// A reload stays in this step, although nothing has been typed in it.
	await expect.poll(() => page.evaluate(() => Object.values(localStorage).join())).toContain('"step":"scale"');
	await page.reload();
	await page.getByRole('heading', { name: 'Run six copies' }).waitFor();
	await waitForMachines(page);
	await page.evaluate(() => window.swarmlab.speed(100));
	await page.evaluate(() => window.swarmlab.run('docker service scale web=6', { node: 'mgr1' }));
	await expect
		.poll(() => page.evaluate(() => localStorage.getItem('swarmlab.practice.first-swarm')))
		.toContain('rounds');
	await page.reload();
	await page.getByRole('heading', { name: 'Run six copies' }).waitFor();
});
