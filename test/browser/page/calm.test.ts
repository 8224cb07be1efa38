// Tests that the page only opens the panels that a step needs.
import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import { page as en } from '../../../src/languages/en/page.ts';
import { useSite } from '../support/site.ts';
import { PHONE, showPane } from '../support/touch.ts';
import { waitForLayout, waitForPage } from '../support/waits.ts';
import { openExtra } from '../support/workspace.ts';

const site = useSite().withoutMotion();

const rows = (page: Page): Promise<number> => page.locator('.xterm-rows > div').count();
const height = async (page: Page, selector: string): Promise<number> =>
	(await page.locator(selector).boundingBox())?.height ?? 0;

it('keeps enough terminal rows, opens optional panels on request, and always offers a return to normal playback', async () => {
	const page = await site.open('#/lesson/first-swarm');
	expect(await page.locator('#time').count()).toBe(0);
	await waitForLayout(page);
	const terminal = await page.locator('#terminal').boundingBox();
	expect(await height(page, '#diagram .place')).toBeGreaterThan(300);
	expect(await page.locator('header').innerText()).not.toContain('seed');

	await page.evaluate(() => window.swarmlab.run('docker swarm init'));
	await page.waitForSelector('#diagram .machine.leader');
	await page.focus('#diagram');
	await page.keyboard.press('Alt+p');
	await page.locator('.time-tools').getByRole('button', { name: en.time.play }).click();
	await page.evaluate(() => window.swarmlab.speed(5));
	await page.getByRole('button', { name: en.time.normalSpeed }).click();
	await expect.poll(() => page.locator('.time-tools time').count()).toBe(0);
	// Focus the diagram again, because clicking a time control sends later keys to the terminal.
	await page.focus('#diagram');
	await page.keyboard.press('Alt+,');
	// The click also checks that there's only one such button, because Playwright rejects ambiguous locators.
	await page.getByRole('button', { name: en.timeMachine.toNow }).click();

	await page.focus('#diagram');
	await page.keyboard.press('Alt+m');
	await expect.poll(() => page.evaluate(() => document.activeElement?.id)).toBe('time');
	await openExtra(page, 'log');
	await waitForLayout(page);
	expect(await page.locator('#terminal').boundingBox()).toEqual(terminal);
	// Store pane sizes as earlier versions did, with a terminal height that the user may never have chosen.
	await page.evaluate(() => localStorage.setItem('swarmlab.sizes.desk', '{"lesson":420,"terminal":294,"peeks":244}'));
	await page.reload();
	await waitForPage(page);
	await page.waitForSelector('#time[data-playing]');
	expect((await page.locator('#lesson').boundingBox())!.width).toBe(420);
	await expect.poll(() => height(page, '#diagram')).toBeGreaterThan(300);
	await expect.poll(() => rows(page)).toBeGreaterThanOrEqual(18);
	await page.setViewportSize({ width: 1366, height: 768 });
	await expect.poll(() => rows(page)).toBeLessThan(18);
	await expect.poll(() => rows(page)).toBeGreaterThanOrEqual(14);
});

it('leaves Raft in front after "Show me" only for that step', async () => {
	const page = await site.open('#/lesson/first-swarm', { viewport: { width: 1366, height: 768 } });
	const main = (): Promise<string | null> => page.locator('#diagram [aria-selected=true]').getAttribute('data-name');
	await page.evaluate(() => window.swarmlab.run('docker swarm init'));
	await page.locator('#lesson [data-points-at="raft/mgr1"]').click();
	expect(await main()).toBe('raft');
	await page.evaluate(() => window.swarmlab.goto(2));
	await expect.poll(main).toBe('replicas');
});

it('gives nothing away during a prediction, switches to Ingress on a request, and only marks its tab once the learner has picked a diagram', async () => {
	const page = await site.open('#/lesson/first-swarm/lose', { viewport: { width: 1366, height: 768 } });
	const main = (): Promise<string | null> => page.locator('#diagram [aria-selected=true]').getAttribute('data-name');
	const request = (): Promise<unknown> => page.evaluate(() => window.swarmlab.run('curl -s wrk1:8080'));
	const marked = page.getByRole('tab', { name: en.diagram.withNews('Ingress') });
	await page.locator('#lesson .ask .ghost').waitFor();
	await page.waitForSelector('#diagram .machine.leader');
	await request();
	expect([await main(), await marked.count()]).toEqual(['replicas', 0]);

	await page.locator('#lesson .ask .ghost').click();
	await request();
	await expect.poll(main).toBe('ingress');
	await page.getByRole('tab', { name: 'Replicas' }).click();
	const place = await page.getByRole('tab', { name: 'Ingress' }).boundingBox();
	await request();
	expect([await marked.boundingBox(), await main()]).toEqual([place, 'replicas']);
	await marked.click();
	await marked.waitFor({ state: 'detached' });
});

it('on a phone, begins every step and lesson with its text', async () => {
	const page = await site.open('#/lesson/first-swarm/scale', PHONE);
	await showPane(page, 'terminal');
	await page.evaluate(() => window.swarmlab.goto(5));
	await page.waitForSelector('[data-question]');

	await showPane(page, 'terminal');
	await page.setViewportSize({ width: 720, height: 450 });
	await page.locator('#terminal').waitFor();
	await page.setViewportSize(PHONE.viewport);
	await page.evaluate(() => void (location.hash = '#/lesson/pi-swarm-mode'));
	await expect.poll(() => page.locator('#lesson h1').textContent()).toBe('Replace the proxy');
});
