// Tests the page of `swarmlab connect`, with simulated engines. test/real/lab/checks/connect-page.ts tests it with real ones.
import type { Page } from 'playwright';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { showSwarm } from '../../../src/cli/connect/command.ts';
import { hostEndpoint } from '../../../src/cli/real/endpoint.ts';
import { testing } from '../../../src/languages/en/testing.ts';
import { Engines } from '../../cli/real/engines.ts';
import { FakeEngine, html, swarmAnswers } from '../../cli/real/fake-engine.ts';
import { lessonWith } from '../../cli/real/own-lesson.ts';
import { axe, isComplaint, useSite } from '../support/site.ts';

const site = useSite().withoutMotion();
const engines = new Engines(['mgr1', 'wrk1', 'wrk2'], 5);
let shown: Awaited<ReturnType<typeof showSwarm>>;

beforeAll(async () => {
	await engines.open();
	const endpoints = ['mgr1', 'wrk1', 'wrk2'].map((name) => hostEndpoint(`${name}=${engines.host(name)}`));
	shown = await showSwarm(endpoints, { port: 0, lessons: ['lessons/first-swarm'], connect: { everyMs: 200 } });
});
afterAll(() => {
	shown.close();
	engines.close();
});

async function open(address = shown.address): Promise<Page> {
	const context = await site.browser.newContext({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
	const page = await context.newPage();
	page.on('console', (message) => {
		if (isComplaint(message)) site.complaints.push(`console: ${message.text()}`);
	});
	page.on('pageerror', (error) => site.complaints.push(`thrown: ${error.stack ?? String(error)}`));
	await page.goto(address);
	await expect
		.poll(() => page.locator('#terminal .xterm-rows').textContent())
		.toContain('this computer (docker: mgr1)');
	return page;
}

/** Clicks a command card twice, to type and run it. */
async function run(page: Page, text: string): Promise<void> {
	const command = page.locator('#lesson .command .body', { hasText: text });
	await command.click();
	await expect.poll(() => command.textContent()).toContain('again');
	await command.click();
}

describe('a real swarm in the page', () => {
	it('follows a lesson on the machines, and never receives their tokens', async () => {
		const page = await open();
		expect(await page.locator('.real').textContent()).toContain('mgr1, wrk1, wrk2 runs on this computer.');
		await page.locator('header select').selectOption('first-swarm');
		await expect.poll(() => page.locator('#lesson h1').textContent()).toBe('Create a swarm');
		expect(await page.locator('#lesson').textContent()).not.toContain('simulated');
		await run(page, 'docker swarm init');
		await expect.poll(() => page.locator('#lesson p.reached').count()).toBe(1);
		await page.locator('#lesson footer .next').click();
		for (const machine of ['wrk1', 'wrk2']) {
			const join = page.locator('#lesson .command .body', { hasText: machine });
			await expect.poll(() => join.textContent()).toContain('SWMTKN-1-•••-worker');
			await join.click();
			await expect.poll(() => join.textContent()).toContain('again');
			await join.click();
		}
		await expect.poll(() => page.locator('#lesson p.reached').count()).toBe(1);
		expect(engines.world.view.bestStore()!.nodes.size).toBe(3);
		await site.picture(page, 'connect-lesson');
		for (const colorScheme of ['light', 'dark'] as const) {
			await page.emulateMedia({ colorScheme });
			expect(await axe(page), colorScheme).toEqual([]);
		}
	});

	it('shows what is typed in a terminal, in another tab and in Chinese, too', async () => {
		const [page, other] = [await open(), await open()];
		await page.locator('#terminal .xterm-helper-textarea').focus();
		await page.keyboard.type('docker service create -d --name web --replicas 2 nginx\n');
		await other.getByRole('button', { name: 'Show as text' }).click();
		const tasks = other.locator('.text-view [role=region]').first();
		await expect.poll(() => tasks.textContent()).toMatch(/web\.1.*Running.*web\.2.*Running/);
		await other.locator('[role=radio][lang="zh-CN"]').click();
		await expect.poll(() => other.locator('.real').textContent()).toContain('这是真实的集群');
		await expect.poll(() => tasks.textContent()).toContain('任务');
		await other.setViewportSize({ width: 390, height: 800 });
		await site.picture(other, 'connect-phone-zh');
		expect(await axe(other)).toEqual([]);
	});

	it('draws the app without any traffic, and without the values of its variables', async () => {
		const page = await open();
		await page.locator('#terminal .xterm-helper-textarea').focus();
		const create = 'docker service create -d --network back';
		await page.keyboard.insertText(
			`docker network create -d overlay back; echo x | docker secret create key -; ${create} --name db redis; ${create} --name shop -p 81:80 --secret key -e URL=redis://:oolong@db nginx`
		);
		await page.keyboard.press('Enter');
		await page.getByRole('tab', { name: 'App' }).click();
		await page.locator('#diagram [aria-label^="From shop to db"]').waitFor({ state: 'attached' });
		expect(await page.locator('#diagram svg text').allTextContents()).toEqual(
			expect.arrayContaining(['81', 'back', 'key'])
		);
		expect(await page.locator('#diagram').innerHTML()).not.toContain('oolong');
		await site.picture(page, 'connect-app');
	});

	it("says which goals of a challenge it can't test", async () => {
		const page = await open();
		await page.locator('header select').selectOption('first-swarm');
		// Until the lesson has restarted, the page shows the step that an earlier test reached.
		await expect.poll(() => page.locator('#lesson').textContent()).toContain('Step 1 of');
		const title = page.locator('#lesson h1');
		for (let now = await title.textContent(); now !== 'Use the machine again'; now = await title.textContent()) {
			const next = page.locator('#lesson footer .next');
			if (await next.isEnabled()) await next.click();
			else {
				await page.locator('#lesson footer .stuck').click();
				await page.getByRole('menuitem', { name: /^Skip/ }).click();
			}
			await expect.poll(() => title.textContent()).not.toBe(now);
		}
		await page.getByText('All six').click();
		const status = page.locator('#test-status', { hasText: testing.untested });
		expect(await status.locator('li').textContent()).toBe('Keep the website available through all three machines');
		await site.picture(page, 'connect-untested');
	});

	it('lists the requests that a proxy refuses, until it allows them', async () => {
		const engine = await new FakeEngine({ ...swarmAnswers(), '/secrets': html(403) }).open();
		const behind = await showSwarm([hostEndpoint(engine.host)], { port: 0, lessons: ['lessons/first-swarm'] });
		try {
			const page = await open(behind.address);
			const note = page.locator('.note', { hasText: 'mgr1: GET /secrets (403 Forbidden)' });
			await expect.poll(() => note.count()).toBe(1);
			engine.answers = swarmAnswers();
			await expect.poll(() => note.count()).toBe(0);
			await page.close();
		} finally {
			behind.close();
			engine.close();
		}
	});
});

it("doesn't type a server's command into a shell on this computer", async () => {
	const lessons = [lessonWith('touch /nowhere/file', 'docker ps')];
	const own = await showSwarm([hostEndpoint(`mgr1=${engines.host('mgr1')}`)], { port: 0, lessons });
	const page = await open(own.address);
	await page.locator('header select').selectOption('own');
	const card = page.locator('#lesson .command .body', { hasText: 'Needs ssh to mgr1' });
	await card.dblclick({ force: true });
	await run(page, 'docker ps');
	const terminal = page.locator('#terminal .xterm-rows');
	await expect.poll(() => terminal.textContent()).toContain('CONTAINER ID');
	expect(await terminal.textContent()).not.toContain('nowhere');
	await site.picture(page, 'connect-local');
	await page.close();
	own.close();
});
