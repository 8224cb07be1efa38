// Tests that work is restored after a reload, and in a tab that's opened later.
import type { Page } from 'playwright';
import { describe, expect, it } from 'vitest';
import { page as en } from '../../../src/languages/en/page.ts';
import { sandbox as sandboxWords } from '../../../src/languages/en/sandbox.ts';
import { enterTerminal, prompted, screen, shows, startSandbox, tabTo, typeLine, useSite } from '../support/site.ts';
import { stepLabels } from '../support/steps.ts';
import {
	pauseClock,
	waitForPage,
	waitForSession,
	waitVirtual,
	waitForFrames,
	waitForLayout
} from '../support/waits.ts';
import { fromMenu, openExtra } from '../support/workspace.ts';
import { advanceWorkerClock, trackWorkerCalls } from '../support/worker.ts';

const site = useSite().withoutMotion();
const title = (page: Page): Promise<string | null> => page.locator('#lesson h1').textContent();

async function reload(page: Page): Promise<void> {
	await page.reload();
	await waitForPage(page);
}

describe('a sandbox', () => {
	it('is restored after a reload, with its machines, terminal text, half-typed command, browser pane and speed', async () => {
		const page = await site.open('#/sandbox');
		await startSandbox(page, 3, 1);
		await enterTerminal(page, 'mgr2');
		await typeLine(page, 'docker service create --detach --name web -p 80:80 nginx:alpine');
		await prompted(page, 'mgr2');
		await page.evaluate(() => window.swarmlab.fault('stop mgr3'));
		await expect
			.poll(() => page.locator('[role=tab][data-machine=mgr3]').getAttribute('aria-label'))
			.toBe('mgr3, down');
		await page.evaluate(() => window.swarmlab.speed(20));
		await page.locator('[data-pane=web]').click();
		await expect
			.poll(async () => {
				await page.locator('.web .bar button').last().click();
				await page.locator('.web .page[aria-busy=false]').waitFor();
				return page.locator('.web iframe').count();
			})
			.toBe(1);
		await enterTerminal(page, 'mgr2');
		await page.keyboard.type('docker service ls --fil');
		await shows(page, 'mgr2', /--fil$/);
		await pauseClock(page);
		await waitForLayout(page);
		const recording = () => page.evaluate(() => window.swarmlab.recording());
		const [before, text, address] = [await recording(), await screen(page, 'mgr2'), page.url()];
		await reload(page);
		await expect.poll(() => screen(page, 'mgr2')).toBe(text);
		expect(page.url()).toBe(address);
		// Resizing a terminal takes a few virtual ms even in a paused simulation, so a new input shows where it has resumed.
		const after = await recording();
		expect(after.inputs[before.inputs.length]?.t ?? after.end).toBe(before.end);
		expect(after.end).toBeLessThan(before.end + 100);
		expect(await page.locator('[role=tab][data-machine=mgr3]').getAttribute('aria-label')).toBe('mgr3, down');
		await page.locator('[data-pane=web]').click();
		await expect.poll(() => page.locator('.web iframe').count()).toBe(1);

		// Close the tab, as an accidental Ctrl+W would, and open the page in a new one.
		await enterTerminal(page, 'mgr2');
		const next = await page.context().newPage();
		await page.close();
		await next.goto(`${site.origin}/#/sandbox/run`);
		await waitForPage(next);
		await shows(next, 'mgr2', '--fil');
		await openExtra(next, 'timeline');
		await expect.poll(() => next.locator('.controls .speed').textContent()).toContain('20×');
	});

	it("is the same after a reload if a command was typed while the previous one's code was loading", async () => {
		const page = await site.open('#/sandbox');
		const { promise: held, resolve: arrive } = Promise.withResolvers<void>();
		await page.context().route(/assets\/sim-tree/, (route) => held.then(() => route.continue()));
		const requested = page.context().waitForEvent('request', (request) => request.url().includes('assets/sim-tree'));
		await startSandbox(page, 1, 1);
		await page.evaluate(() => window.swarmlab.type('docker service create -d --name web --limit-memory 64M redis\r'));
		await requested;
		await page.evaluate(() => window.swarmlab.type('docker service scale -d web=2\r'));
		// Simulate a download that takes half a second.
		await advanceWorkerClock(page, 500);
		arrive();
		await shows(page, 'mgr1', 'web scaled to 2');
		await waitVirtual(page, 1500);
		await pauseClock(page);
		const before = await screen(page, 'mgr1');
		await reload(page);
		await expect.poll(() => screen(page, 'mgr1')).toBe(before);
	});

	it('has a name, and can be opened, renamed and deleted with the keyboard', async () => {
		const page = await site.open('#/sandbox');
		await startSandbox(page, 1, 0);
		await fromMenu(page, en.sandbox.anew);
		await startSandbox(page, 1, 1);
		await page.goBack();
		const list = page.locator('section[aria-labelledby=sandboxes]');
		await expect.poll(() => list.locator('li').count()).toBe(2);
		await tabTo(
			page,
			list.getByRole('button', { name: sandboxWords.stored.renameOne(sandboxWords.stored.unnamed(1)) })
		);
		await page.keyboard.press('Enter');
		await page.keyboard.type('My first one');
		await page.keyboard.press('Enter');
		await expect.poll(() => list.textContent()).toContain('My first one');
		await reload(page);
		await list.waitFor();
		await tabTo(
			page,
			list.getByRole('button', { name: sandboxWords.stored.removeOne(sandboxWords.stored.unnamed(2)) })
		);
		await page.keyboard.press('Enter');
		await page.getByRole('dialog').getByRole('button', { name: sandboxWords.stored.remove }).press('Enter');
		await expect.poll(() => list.locator('li').count()).toBe(1);
		await site.picture(page, 'sandboxes');
		await tabTo(page, list.locator('[data-world]'));
		await page.keyboard.press('Enter');
		await page.waitForSelector('[role=tab][data-machine=mgr1]');
		expect(await page.locator('[role=tab][data-machine=wrk1]').count()).toBe(0);
	});
});

describe('a lesson', () => {
	it('keeps the shell that its steps rely on, after a link to a later step and after a reload', async () => {
		const page = await site.open('#/lesson/classic-swarm/strategy');
		// Make the window short enough for the step to scroll.
		await page.setViewportSize({ width: 1440, height: 560 });
		await enterTerminal(page, 'laptop');
		await shows(page, 'laptop', /export DOCKER_HOST[^]*root@laptop \$$/);
		await typeLine(page, 'docker info | grep Nodes');
		await shows(page, 'laptop', 'Nodes: 3');
		await prompted(page, 'laptop');
		await waitForLayout(page);
		await page.locator('#lesson .scroll').evaluate((place) => (place.scrollTop = 30));
		await waitForFrames(page);
		expect(await page.locator('#lesson .scroll').evaluate((place) => place.scrollTop)).toBe(30);
		await reload(page);
		await shows(page, 'laptop', 'Nodes: 3');
		await expect.poll(() => page.locator('#lesson .scroll').evaluate((place) => place.scrollTop)).toBe(30);
		await enterTerminal(page, 'laptop');
		await typeLine(page, 'env | grep DOCKER');
		await shows(page, 'laptop', /^DOCKER_HOST=tcp/m);
	});

	it('counts a skipped step as skipped, and the next one works', async () => {
		const page = await site.open('#/lesson/quick-start-swarm');
		const cells = (): Promise<string[]> => stepLabels(page);
		const first = await title(page);
		// The next step's heading takes the focus last, after the address has changed. That would close an open menu.
		const arrived = (): Promise<void> => page.locator('#lesson h1:focus').waitFor();
		await page.evaluate(() => window.swarmlab.run('docker swarm init', { node: 'moby' }));
		await expect.poll(() => page.locator('footer .next').getAttribute('aria-disabled')).toBe('false');
		await page.locator('footer .next').click();
		await arrived();
		expect(await title(page)).not.toBe(first);
		const second = await title(page);
		await page.locator('#lesson .stuck').click();
		await page.getByRole('menuitem', { name: en.step.nextAnyway }).click();
		await arrived();
		expect(await title(page)).not.toBe(second);
		expect((await cells())[1]).toMatch(/, skipped$/);
		expect((await page.locator('.command code').allTextContents()).join()).not.toContain('{{');
		await page.goBack();
		await expect.poll(() => title(page)).toBe(second);
		expect(await page.locator('#lesson').textContent()).toContain(en.step.skipped);
		await page.goForward();
		await expect.poll(() => title(page)).not.toBe(second);
		await reload(page);
		expect((await cells())[1]).toMatch(/, skipped$/);
	});

	it("doesn't pull back a learner who leaves while it loads, and opens the closest match for an unknown step", async () => {
		const page = await site.open('#/contents');
		const starts = await trackWorkerCalls(page, 'start');
		await page.evaluate(() => {
			location.hash = '#/lesson/deep-dive-managers/flapping';
		});
		await page.waitForSelector('#lesson');
		await page.evaluate(() => {
			location.hash = '#/sandbox';
		});
		await page.waitForSelector('.go .button');
		await starts.settled();
		await waitForLayout(page);
		expect(page.url()).toMatch(/#\/sandbox$/);
		await page.evaluate(() => (location.hash = '#/lesson/pi-swarm-mode/versoin'));
		await expect.poll(() => title(page)).toBe('Check the Docker version');
		expect(await page.locator('.page > .note').first().textContent()).toContain('versoin');

		// The lesson stays while the next page's code is loading, and writes its step into the address.
		await waitForSession(page);
		const { promise: held, resolve: arrive } = Promise.withResolvers<void>();
		await page.route(/assets\/CheatSheet-.*\.js/, (route) => held.then(() => route.continue()));
		await page.evaluate(() => (location.hash = '#/cheat-sheet'));
		await page.locator('#lesson .back').click();
		await page.waitForURL(/#\/lesson\//);
		arrive();
		await page.locator('#lesson').waitFor({ state: 'detached' });
		expect(page.url()).toMatch(/#\/cheat-sheet$/);
	});
});
