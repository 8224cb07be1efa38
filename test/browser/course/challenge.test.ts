import { expect, it } from 'vitest';
import { page as words } from '../../../src/languages/en/page.ts';
import { testing } from '../../../src/languages/en/testing.ts';
import { axe, useSite } from '../support/site.ts';
import { listenTo, waitForFrames } from '../support/waits.ts';
import { trackWorkerCalls } from '../support/worker.ts';

const site = useSite().withoutMotion();

const DEPLOY = 'docker stack deploy --prune -c staff/compose.yaml -c staff/compose.prod.yaml staff';

it("tests a challenge on a copy, shows why it has failed, and leaves the learner's cluster alone", async () => {
	const page = await site.open('#/lesson/ship-changes/staff');
	const run = async (line: string): Promise<string> =>
		(await page.evaluate((text) => window.swarmlab.run(text, { node: 'mgr1' }), line)).stdout;
	const press = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
	const goals = page.locator('#goals');
	const finished = goals.getByText(words.goals.lessonDone);
	await goals.waitFor();
	await run(`. staff/.env; export TEA_A TEA_B; ${DEPLOY.replace('prod', 'dev')}`);
	// Don't remove redis, because the page would soon replace the test's result with an offer to go back.
	await run(`${DEPLOY}; docker service update -d --network-rm staff_default staff_redis`);
	await page.evaluate(() => window.swarmlab.speed(10));
	await goals.getByText('The request from mgr1 got status 500.').waitFor();
	await page.evaluate(() => window.swarmlab.speed(1));
	expect(await finished.count()).toBe(0);
	await site.picture(page, 'challenge/failed');

	// The lesson's note is about a missing service, which isn't the cause here.
	expect(await goals.textContent()).not.toContain('needs both services');
	await press(testing.show.inspect);
	await goals.getByText(testing.copy).waitFor();
	await page.locator('#time-status', { hasText: words.live.paused }).waitFor();
	expect(await page.getByRole('button', { name: /^(Back to|Go on from)/ }).allInnerTexts()).toEqual([testing.back]);
	expect(await goals.locator('[data-reached]').count()).toBeGreaterThan(0);
	expect(await axe(page)).toEqual([]);
	await site.picture(page, 'challenge/copy');
	const recorded = async (): Promise<string> => JSON.stringify(await page.evaluate(() => window.swarmlab.recording()));
	await page.reload();
	await goals.getByText(testing.copy).waitFor();
	await expect.poll(recorded).toContain('vote=a');
	await press(testing.back);
	await page.getByRole('button', { name: testing.show.inspect }).waitFor();
	expect(await recorded()).not.toContain('vote=a');

	// Editing any file must rerun the step's test, because the test may read files that no goal mentions.
	await page.keyboard.press('Alt+o');
	await page.getByPlaceholder('compose.yaml').fill('notes.txt');
	await page.keyboard.press('Enter');
	await page.locator('#editor .cm-content:focus').fill('Try again');
	await expect.poll(recorded).toMatch(/Try again.*test:begun/);

	await run(DEPLOY);
	await page.evaluate(() => window.swarmlab.speed(10));
	await finished.waitFor();
	await page.reload();
	await finished.waitFor();
	// A finished lesson stays finished.
	await run('docker stack rm staff; sleep 2');
	await waitForFrames(page);
	expect(await finished.count()).toBe(1);
});

it("fast-forwards a lesson's setup", async () => {
	const page = await site.open('#/lesson/ship-updates');
	// Slow down to 0.1×, where the setup would take six minutes unless the page fast-forwards it.
	await page.locator('#lesson .command > .body').waitFor();
	await page.evaluate(() => window.swarmlab.speed(0.1));
	await page.locator('#lesson .command > .body').click();
	await page.locator('#lesson .command.typed').waitFor();
	await page.keyboard.press('Enter');
	await page.locator('#goals').getByText(words.goals.stepDone).waitFor();
});

it("doesn't pass a solution that's undone while it's being tested", async () => {
	const page = await site.open('#/lesson/first-swarm/back');
	const goals = page.locator('#goals');
	const finished = goals.getByText(words.goals.lessonDone);
	await page.getByText('All six').click();
	await page.evaluate(async () => {
		await window.swarmlab.fault('power on wrk2');
		window.swarmlab.speed(10);
		await window.swarmlab.run('sleep 30', { node: 'mgr1' });
	});
	const stepTests = await trackWorkerCalls(page, 'testStep');
	// Click Undo from inside the page, because the step's test could finish during a round trip to Playwright.
	const undone = page.evaluate(async (running) => {
		await new Promise<void>((resolve) => {
			new MutationObserver(() => {
				if (document.getElementById('test-status')?.textContent.includes(running)) resolve();
			}).observe(document.body, { subtree: true, childList: true, characterData: true });
		});
		document.querySelector<HTMLElement>('[aria-label^="Undo the last"]')!.click();
	}, testing.running);
	await page.evaluate(() => window.swarmlab.run('docker service scale -d web=9', { node: 'mgr1' }));
	await undone;
	const redo = page.getByRole('button', { name: words.timeMachine.redo, exact: true });
	await redo.waitFor();
	await goals.getByText(testing.running).waitFor({ state: 'detached' });
	await stepTests.settled();
	// Make a round trip to the worker. It answers in order, so any wrong "passed" message has arrived by then.
	await page.evaluate(() => window.swarmlab.hash());
	await waitForFrames(page);
	expect(await finished.count()).toBe(0);
	await redo.click();
	await finished.waitFor();
});

it('says how long a goal still has to wait', async () => {
	const page = await site.open('#/lesson/ship-database/name');
	const said = await listenTo(page, '#goals');
	const fix = "sed -i 's/HOST: mariadb/HOST: db/' compose.yaml && docker stack deploy -c compose.yaml shop";
	await page.evaluate((line) => window.swarmlab.run(line, { node: 'mgr1' }), fix);
	const countdown = /you'll reach this goal in [1-5] s/;
	await expect.poll(said).toContainEqual(expect.stringMatching(countdown));
	await page.locator('#goals').getByText(countdown).waitFor({ state: 'detached' });
});
