// Tests faults in a sandbox with three managers and two workers, and how the page shows them.
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright';
import { describe, expect, it } from 'vitest';
import { page as en } from '../../../src/languages/en/page.ts';
import { sandbox as sandboxWords } from '../../../src/languages/en/sandbox.ts';
import { enterTerminal, prompted, screen, shows, startSandbox, tabTo, typeLine, useSite } from '../support/site.ts';
import { clusterChip, fromMenu, openExtra } from '../support/workspace.ts';

const site = useSite().withoutMotion();

const SPEED = 5;

async function swarm(): Promise<Page> {
	const page = await site.open('#/sandbox');
	await startSandbox(page, 3, 2);
	await page.evaluate((factor) => window.swarmlab.speed(factor), SPEED);
	return page;
}

/** Clicks a diagram's tab, and waits until the diagram is shown. */
async function look(page: Page, name: 'replicas' | 'raft' | 'ingress'): Promise<void> {
	await page.locator(`[role=tab][data-name=${name}]`).click();
	await page.waitForSelector(
		{
			replicas: '.focus [data-mark^="node"]',
			raft: '.focus [data-role]',
			ingress: '.focus [data-port]'
		}[name]
	);
}

/** Returns the names of the managers that the diagram shows in a role. */
function withRole(page: Page, role: string): Promise<string[]> {
	return page
		.locator(`.focus [data-role=${role}]`)
		.evaluateAll((marks) => marks.map((mark) => mark.getAttribute('data-machine') ?? ''));
}

/** Chooses an item in a machine's menu by its shortcut key. */
async function byMenu(page: Page, machine: string, key: string): Promise<void> {
	await page.locator(`.focus [data-machine=${machine}]`).first().click();
	await page.waitForSelector('[role=menu]');
	await page.keyboard.press(key);
	await page.waitForSelector('[role=menu]', { state: 'detached' });
}

/** Like `byMenu`, but opens the menu by keyboard. */
async function byMenuAndKeys(page: Page, machine: string, key: string): Promise<void> {
	await page.locator('.diagrams [role=tab][aria-selected=true]').focus();
	await page.keyboard.press('Tab');
	const here = (): Promise<string | null> => page.evaluate(() => document.activeElement!.getAttribute('data-machine'));
	await tabTo(page, page.locator('.focus [data-mark]:focus'), 'Tab', 6);
	const ways = ['ArrowDown', 'ArrowLeft', 'ArrowUp', 'ArrowRight'];
	for (let i = 0; (await here()) !== machine; i++) {
		if (i === 24) throw new Error(`the arrows do not lead to ${machine}`);
		await page.keyboard.press(ways[i % 4]!);
	}
	await page.keyboard.press('Enter');
	await page.waitForSelector('[role=menu]');
	await page.keyboard.press(key);
	await page.waitForSelector('[role=menu]', { state: 'detached' });
	expect(await here()).toBe(machine);
}

/** Reads the main diagram's text version, and then switches back to the picture. */
async function textAlternative(page: Page): Promise<string> {
	const button = page.getByRole('button', { name: en.diagram.asText });
	await button.click();
	await page.locator('.focus .text-view').waitFor();
	const text = (await page.locator('.focus').innerText()).replace(/\s+/g, ' ');
	await button.click();
	return text;
}

/**
 * Checks the errors after a loss of quorum. As on a real swarm, the first call may hang for 20 s and exceed its deadline. Later
 * calls fail immediately, saying that there's no leader.
 */
async function saysThatTheQuorumIsLost(page: Page, node: string): Promise<void> {
	const noLeader =
		"Error response from daemon: rpc error: code = Unknown desc = The swarm does not have a leader. It's possible that too few managers are online. Make sure more than half of the managers are online.";
	const deadline = 'Error response from daemon: rpc error: code = DeadlineExceeded desc = context deadline exceeded';
	// Sleep first. If this call comes within a second of the managers stopping, the next call also hangs instead of failing.
	await typeIn(page, node, 'sleep 3; docker node ls');
	await page.evaluate(() => window.swarmlab.speed(25));
	await shows(page, node, new RegExp(`${wrapped(noLeader).source}|${wrapped(deadline).source}`));
	await page.evaluate((factor) => window.swarmlab.speed(factor), SPEED);
	await typeIn(page, node, 'clear; docker node ls');
	await shows(page, node, wrapped(noLeader));
}

describe('a new sandbox', () => {
	const editor = (page: Page): Promise<string> => page.locator('#editor .cm-content').innerText();

	it("starts five machines with one click, and types a suggested stack's command without running it", async () => {
		const page = await site.open('#/sandbox');
		await page.getByRole('button', { name: sandboxWords.start.go }).click();
		await prompted(page, 'mgr1');
		expect(await page.locator('[role=tab][data-machine]').count()).toBe(5);
		expect(await page.locator('#suggestions').innerText()).toContain('nano');
		await page.locator('#suggestions [data-example=website]').click();
		await shows(page, 'mgr1', wrapped('docker stack deploy -c website.yaml website'));
		await expect.poll(() => editor(page)).toContain('nginx:alpine');
		expect(await page.locator('#suggestions').count()).toBe(0);
		expect(await screen(page, 'mgr1')).not.toContain('Creating');
		await page.keyboard.press('Enter');
		await shows(page, 'mgr1', 'Creating service website_web');
	});

	it('sends visitors, breaks and repairs with its suggestions', async () => {
		const page = await site.open('#/sandbox');
		await page.getByRole('button', { name: sandboxWords.start.go }).click();
		await prompted(page, 'mgr1');
		await expect.poll(() => page.locator('#suggestions [data-breakage]').count()).toBe(3);
		await page.locator('#suggestions [data-visitors]').click();
		await shows(page, 'mgr1', wrapped('visitors 8080'));
		await page.locator('#suggestions [data-breakage=workers]').click();
		const repair = page.locator('#suggestions').getByRole('button', { name: sandboxWords.breaking.repair });
		await repair.click();
		await repair.waitFor({ state: 'detached' });
	});

	it("starts with the learner's own file however it was saved, but rejects a binary file", async () => {
		const page = await site.open('#/sandbox');
		const choose = async (name: string, buffer: Buffer): Promise<void> => {
			const dialog = page.waitForEvent('filechooser');
			await page.getByRole('button', { name: sandboxWords.stacks.own }).click();
			await (await dialog).setFiles({ name, mimeType: 'text/plain', buffer });
		};
		await choose('logo.png', readFileSync('public/favicon-32.png'));
		await page.getByText(en.givenFiles.notText('logo.png')).waitFor();
		await choose('tea.yml', Buffer.from('\ufeffservices:\r\n  pot:\r\n    image: httpd\r\n', 'utf16le'));
		await page.waitForSelector('#editor');
		await shows(page, 'mgr1', wrapped('docker stack deploy -c tea.yml tea'));
		await expect.poll(() => editor(page)).toContain('image: httpd');
	});
});

describe('three managers and two workers', () => {
	it('elect a new leader when the old one is stopped from the diagram, and the service keeps running', async () => {
		const page = await swarm();
		await enterTerminal(page, 'mgr2');
		await typeLine(page, 'docker service create --name web --replicas 4 -p 8080:80 nginx:alpine');
		await shows(page, 'mgr2', /Service \S+ converged/);
		await look(page, 'raft');
		const [leader] = await withRole(page, 'leader');
		expect(leader).toBe('mgr1');
		const term = Number(await page.locator('.focus [data-role=leader]').getAttribute('data-term'));
		expect(await textAlternative(page)).toContain(`mgr1 is the leader in term ${term}`);
		await byMenuAndKeys(page, 'mgr1', 's');
		await expect
			.poll(() => page.locator('[role=tab][data-machine=mgr1]').getAttribute('aria-label'))
			.toBe('mgr1, down');
		await expect.poll(async () => (await withRole(page, 'leader')).filter((name) => name !== 'mgr1').length).toBe(1);
		const [next] = await withRole(page, 'leader');
		const nextTerm = Number(await page.locator('.focus [data-role=leader]').getAttribute('data-term'));
		expect(nextTerm).toBeGreaterThan(term);
		expect(await withRole(page, 'stopped')).toEqual(['mgr1']);
		expect(await textAlternative(page)).toContain(`${next} is the leader in term ${nextTerm}`);
		// The time bar shows the Raft terms, and the explanation gives the cause.
		await openExtra(page, 'timeline');
		await expect
			.poll(() => page.locator('.timeline .reign title').allTextContents())
			.toEqual([`term ${term}, mgr1`, `term ${nextTerm}, ${next}`]);
		await site.picture(page, 'sandbox-leader-stopped');
		await enterTerminal(page, 'wrk1');
		await typeLine(page, 'curl -s mgr2:8080 | head -1');
		await shows(page, 'wrk1', '<!DOCTYPE html>');
	});

	it('report Docker’s quorum error when two of three managers stop, and recover when one returns', async () => {
		const page = await swarm();
		await enterTerminal(page, 'mgr3');
		await typeLine(
			page,
			'docker service create --detach --name web --constraint node.role==worker --replicas 2 -p 8080:80 nginx:alpine'
		);
		await expect.poll(() => page.locator('.focus [data-task][data-state=running]').count()).toBe(2);
		await look(page, 'raft');
		const heard = page.locator('#spoken', { hasText: en.live.noLeader }).waitFor({ state: 'attached' });
		await byMenu(page, 'mgr1', 's');
		await byMenu(page, 'mgr2', 's');
		await expect.poll(() => withRole(page, 'leader')).toEqual([]);
		await heard;
		await saysThatTheQuorumIsLost(page, 'mgr3');
		expect(await withRole(page, 'leader')).toEqual([]);
		expect(await textAlternative(page)).toMatch(
			/There's no leader.*can't be changed until at least 2 of its 3 managers are back/
		);
		await typeIn(page, 'wrk1', 'curl -s wrk2:8080 | head -1');
		await shows(page, 'wrk1', '<!DOCTYPE html>');
		await site.picture(page, 'sandbox-quorum-lost');
		await byMenu(page, 'mgr2', 's');
		await expect.poll(() => withRole(page, 'leader')).toHaveLength(1);
		await typeIn(page, 'mgr3', 'clear; until docker service ls; do sleep 1; done');
		await shows(page, 'mgr3', /web\s+replicated\s+2\/2/);
	});
});

it("opens from a lesson's menu, which counts its nodes, and can cut a machine off from the internet", async () => {
	const page = await site.open('#/lesson/pi-swarm-mode/before');
	await fromMenu(page, en.top.sandbox);
	await startSandbox(page, 3, 2);
	await page.evaluate(() => window.swarmlab.speed(20));
	const run = (command: string, node = 'mgr1') =>
		page.evaluate(([line, node]) => window.swarmlab.run(line, { node }), [command, node] as const);
	await look(page, 'replicas');
	await byMenu(page, 'mgr1', 'I');
	expect(await run('ping -c 1 docker.com')).toMatchObject({
		code: 2,
		stderr: 'ping: docker.com: Temporary failure in name resolution\n'
	});
	await byMenu(page, 'mgr1', 'I');
	expect(await run('ping -c 1 docker.com')).toMatchObject({ code: 0 });

	const chip = expect.poll(() => clusterChip(page));
	await chip.toMatch(/^3 managers, 2 workers /);
	await run('docker node promote wrk1');
	await chip.toMatch(/^4 managers, 1 worker /);
	await run('docker swarm leave', 'wrk2');
	await chip.toMatch(/^5 machines /);
});

async function typeIn(page: Page, machine: string, line: string): Promise<void> {
	await enterTerminal(page, machine);
	await prompted(page, machine);
	await typeLine(page, line);
}

/** Returns a pattern that matches `text` wherever the terminal wraps it. */
function wrapped(text: string): RegExp {
	const characters = [...text.replace(/\s+/g, '')].map((c) => c.replace(/[\\^$.|?*+()[\]{}]/g, '\\$&'));
	return new RegExp(characters.join('\\s*'));
}
