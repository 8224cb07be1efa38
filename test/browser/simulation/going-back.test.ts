// Tests the two lessons in which learners undo an action and compare the outcome with an alternative.
import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import { branches } from '../../../src/languages/en/branches.ts';
import { timeMachine } from '../../../src/languages/en/page/time-machine.ts';
import { enterTerminal, prompted, typeLine, useSite } from '../support/site.ts';
import { pauseClock } from '../support/waits.ts';

const site = useSite().withoutMotion();

async function openStep(lesson: string, step: string): Promise<Page> {
	const page = await site.open(`#/lesson/${lesson}`);
	await page.evaluate((id) => window.swarmlab.goto(id), step);
	await page.waitForFunction((id) => location.hash.endsWith(`/${id}`), step);
	await page.evaluate(() => window.swarmlab.speed(100));
	return page;
}

const setSpeed = (page: Page, speed: number): Promise<void> => page.evaluate((to) => window.swarmlab.speed(to), speed);
const title = (page: Page): Promise<string | null> => page.locator('#lesson h1').textContent();
const reached = (page: Page): Promise<number> => page.locator('#lesson li[data-reached]').count();

/** Clicks a command of the lesson, and presses Enter in the terminal that it's typed into. */
async function runCommand(page: Page, text: string): Promise<void> {
	await page.locator('#lesson .command button', { hasText: text }).first().click();
	await page.waitForFunction(() => document.activeElement?.closest('.xterm') != null);
	await page.keyboard.press('Enter');
}

async function answer(page: Page): Promise<void> {
	await page.locator('#lesson .ask [data-answers] button').first().click();
}

it('a rolling update is undone and repeated in larger groups, and both branches can be compared', async () => {
	const page = await openStep('deep-dive-updates', 'again');
	const heading = await title(page);
	await enterTerminal(page, 'mgr1');
	// Pause, so that the new update starts at the same time as the rollback did.
	await pauseClock(page);
	await typeLine(page, 'undo');
	await page.getByRole('button', { name: timeMachine.open(2) }).waitFor();
	await prompted(page, 'mgr1');
	expect(await title(page)).toBe(heading);
	expect(await reached(page)).toBe(0);
	await typeLine(
		page,
		'docker service update -d --image nigelpoulton/tu-demo:v1 --update-parallelism 6 --update-delay 0s uber-svc'
	);
	await page.evaluate(() => window.swarmlab.play());
	await expect.poll(() => reached(page)).toBe(1);
	await page.getByRole('button', { name: timeMachine.open(2) }).click();
	const dialog = page.getByRole('dialog', { name: branches.title });
	const row = dialog.getByRole('row', { name: /^uber-svc/ });
	// The comparison opens at a moment when six replicas are missing in the new branch.
	await expect.poll(() => row.innerText()).toMatch(/\t1[12] of 12[^\t]*\t6 of 12/);
	await site.picture(page, 'going-back-updates');
	expect(await dialog.getByRole('row', { name: branches.canChange }).count()).toBe(0);
	expect(await dialog.getByText(branches.about).evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0);
	await dialog.getByRole('button', { name: branches.showSame }).click();
	await dialog.getByRole('slider', { name: branches.slider }).press('Home');
	await expect.poll(() => row.innerText()).toMatch(/\t12 of 12[^\t]*\t12 of 12/);
	await dialog.getByRole('radio', { name: branches.ends }).click();
	await expect.poll(() => row.innerText()).toMatch(/\t12 of 12[^\t]*\t[^\t]*$/);
});

it('a network is split again in another way, and this time the swarm can be changed', async () => {
	const page = await openStep('deep-dive-managers', 'back');
	// Raft redraws all the time at high speed, and a click needs the page to finish a frame. So only the waits are sped up.
	await setSpeed(page, 1);
	const heading = await title(page);
	const acts = async (): Promise<string[]> => {
		const { inputs } = await page.evaluate(() => window.swarmlab.recording());
		return inputs.flatMap((input) => (input.type === 'fault' ? input.text : input.type === 'run' ? input.command : []));
	};
	const splits = (all: readonly string[]): number => all.filter((act) => act.startsWith('partition')).length;
	let left = await acts();
	expect(splits(left)).toBe(1);
	// Undo until the partition is gone, as the lesson says.
	while (splits(left) > 0) {
		await page.getByRole('button', { name: timeMachine.undo }).click();
		left = left.slice(0, -1);
		await expect.poll(acts).toEqual(left);
		await expect.poll(() => page.locator('.clock.past').count()).toBe(0);
	}
	expect(await title(page)).toBe(heading);
	await answer(page);
	await page.locator('#lesson button', { hasText: 'partition mgr4 wrk1 wrk2' }).click();
	const isNoticed = async (): Promise<boolean> => {
		const { nodes } = (await window.swarmlab.snapshot()) as { nodes: Record<string, { state: string }> };
		return Object.values(nodes).some(({ state }) => state !== 'ready');
	};
	const hurryUntil = async (isDone: () => Promise<boolean>): Promise<void> => {
		await setSpeed(page, 100);
		await expect.poll(isDone).toBe(true);
		await setSpeed(page, 1);
	};
	await hurryUntil(() => page.evaluate(isNoticed));
	await runCommand(page, 'scale web=7');
	await hurryUntil(async () => (await reached(page)) === 1);
	await page.locator('#lesson button', { hasText: /heal/ }).click();
	await hurryUntil(async () => (await reached(page)) === 2);
	await page.locator('#lesson').getByText('the old one is kept').waitFor();
	// Both partitions have healed, so the comparison has to show an earlier moment.
	await page.getByRole('button', { name: timeMachine.open(2) }).click();
	const dialog = page.getByRole('dialog', { name: branches.title });
	const cells = (label: string): Promise<string[]> =>
		dialog.getByRole('row', { name: label }).getByRole('cell').allInnerTexts();
	await expect.poll(() => cells(branches.canChange)).toEqual([branches.no, branches.yes, branches.differs]);
	await site.picture(page, 'going-back-managers');
});
