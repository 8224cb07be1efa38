// Tests the largest sandbox, with up to 1,000 tasks. The diagram must match Docker's output, work by keyboard, and only
// redraw what changes.
import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import { page as en } from '../../../src/languages/en/page.ts';
import { axe, inTerminal, startSandbox, tabTo, useSite } from '../support/site.ts';
import { byTier } from '../../support/tiers.ts';

const site = useSite().withoutMotion();
/** With this many tasks, the marks have their smallest size, so a drained node doesn't resize them all. */
const REPLICAS = byTier(700, 1000);
/** The number of tasks to update at once, which is more than two of the diagram's batches. */
const UPDATED = byTier(128, 1000);
/** Polls less often, because counting this many marks slows the page down. */
const SELDOM = { interval: 500 };

const run = async (page: Page, command: string): Promise<string> =>
	(await page.evaluate((line) => window.swarmlab.run(line, { node: 'mgr1' }), command)).stdout;

/** Counts the running tasks in the diagram, by machine. */
async function drawn(page: Page): Promise<Map<string, number>> {
	const machines = await page
		.locator('.focus [data-task][data-state=running]')
		.evaluateAll((marks) => marks.map((mark) => mark.getAttribute('data-machine') ?? ''));
	const counts = new Map<string, number>();
	for (const machine of machines) counts.set(machine, (counts.get(machine) ?? 0) + 1);
	return counts;
}

/** Counts the running tasks in `docker service ps`, by machine. */
async function listed(page: Page): Promise<Map<string, number>> {
	const filter = '--filter desired-state=running --format "{{.Node}} {{.CurrentState}}"';
	const counts = new Map<string, number>();
	for (const line of (await run(page, `docker service ps web ${filter}`)).trim().split('\n')) {
		const [machine = '', state] = line.split(' ');
		if (state === 'Running') counts.set(machine, (counts.get(machine) ?? 0) + 1);
	}
	return counts;
}

const sorted = (counts: Map<string, number>) => [...counts].sort(([a], [b]) => (a < b ? -1 : 1));

it('shows hundreds of tasks on 32 nodes as the terminal lists them, and only redraws the tasks that change', async () => {
	const page = await site.open('#/sandbox');
	await startSandbox(page, 7, 25);
	const running = () => page.locator('.focus [data-task][data-state=running]').count();
	await page.evaluate(() => window.swarmlab.speed(5));
	await run(page, `docker service create --detach --name web --replicas ${UPDATED} nginx:alpine`);
	await expect.poll(running, SELDOM).toBe(UPDATED);

	// Change all tasks at once. `npm run bench` measures whether the page stays responsive meanwhile.
	await run(page, 'docker service update --detach --force --update-parallelism 0 web');
	await expect
		.poll(() => run(page, 'docker service inspect --format "{{.UpdateStatus.State}}" web'), SELDOM)
		.toBe('completed\n');
	// The diagram can be behind the simulation. It labels the tasks with their version until it has drawn the update's end.
	await expect.poll(() => page.locator('.focus [data-task][aria-label*="alpine"]').count(), SELDOM).toBe(0);
	await expect.poll(running, SELDOM).toBe(UPDATED);

	await page.evaluate(() => window.swarmlab.speed(1));
	await run(page, `docker service scale --detach web=${REPLICAS}`);
	await expect.poll(running, SELDOM).toBe(REPLICAS);
	expect(await run(page, 'docker service ls --format "{{.Replicas}}"')).toBe(`${REPLICAS}/${REPLICAS}\n`);
	expect(await page.locator('.focus [data-menu][data-service=web]').textContent()).toContain(
		`${REPLICAS} of ${REPLICAS}`
	);
	expect(sorted(await drawn(page))).toEqual(sorted(await listed(page)));
	await site.picture(page, 'large-cluster');

	// A row's newest task has a ring for a few seconds. Wait for the rings to go, so that they don't count as changes.
	await expect.poll(() => page.locator('.focus [data-task] .glow').count(), SELDOM).toBe(0);

	// Record every task of the main diagram that changes when a node is drained, with animations on.
	await page.emulateMedia({ reducedMotion: 'no-preference' });
	await page.evaluate(() => {
		const touched = new Set<string | null>();
		const observer = new MutationObserver((changes) => {
			for (const { target } of changes) {
				const task = target instanceof Element && target.closest('[data-task]');
				if (task) touched.add(task.getAttribute('data-task'));
			}
		});
		observer.observe(document.querySelector('.focus')!, { subtree: true, childList: true, attributes: true });
		Object.assign(window, { touched });
	});
	const moved = (await drawn(page)).get('wrk1')!;
	await run(page, 'docker node update --availability drain wrk1');
	await expect.poll(async () => [(await drawn(page)).get('wrk1') ?? 0, await running()], SELDOM).toEqual([0, REPLICAS]);
	expect(sorted(await drawn(page))).toEqual(sorted(await listed(page)));
	const touched = await page.evaluate(() => (window as unknown as { touched: Set<string> }).touched.size);
	console.log(`${moved} tasks moved, ${touched} of ${REPLICAS} marks changed`);
	expect(moved).toBeGreaterThanOrEqual(Math.floor(REPLICAS / 32));
	// Each move changes the old task and its replacement, and may shift a neighbour on the new node.
	expect(touched).toBeLessThanOrEqual(3 * moved);

	await page.emulateMedia({ reducedMotion: 'reduce' });

	// Use the keyboard to enter the diagram, reach a task, read its name, and open and close its menu.
	await page.locator('.diagrams [role=tab][aria-selected=true]').focus();
	await tabTo(page, page.locator('.focus [data-mark]:focus'), 'Tab', 12);
	await page
		.locator('.focus [data-mark^=node][data-machine=wrk2]')
		.evaluate((row) => Object.assign(row, { tabIndex: -1 }).focus());
	await page.keyboard.press('ArrowRight');
	const task = page.locator('.focus [data-task]:focus');
	await expect.poll(() => task.count()).toBe(1);
	const machine = await task.getAttribute('data-machine');
	expect(await task.getAttribute('aria-label')).toMatch(new RegExp(`^web\\.\\d+ on ${machine}, Running$`));
	await page.keyboard.press('Enter');
	await page.waitForSelector('[role=menu]');
	await page.keyboard.press('Escape');
	await expect.poll(() => task.count()).toBe(1);

	// Open a machine whose tab doesn't fit in the tab bar.
	await page.getByRole('button', { name: en.terminal.allMachines(32) }).click();
	await page.locator('[data-menu-machine=wrk25]').click();
	await inTerminal(page);
	expect(await page.locator('[role=tab][data-machine=wrk25]').getAttribute('aria-selected')).toBe('true');
	expect(await axe(page)).toEqual([]);
});
