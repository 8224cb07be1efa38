import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import { summaryOf } from '../../stored/summary.ts';
import { shows, useSite } from '../support/site.ts';

const site = useSite();
const DIAGRAM = '#diagram .focus > *';

/** Returns the names of the scripts requested so far, without their content hashes. */
const requested = (): string[] =>
	site.served.requested.flatMap((path) => /assets\/(.*)-.{8}\.js/.exec(path)?.[1] ?? []).sort();

/** Holds back requests for `files`, and returns a function that releases them. */
async function hold(page: Page, files: RegExp): Promise<() => void> {
	const { promise: held, resolve: release } = Promise.withResolvers<void>();
	await page.context().route(files, (route) => held.then(() => route.continue()));
	return release;
}

async function blankPage(): Promise<Page> {
	const page = await site.open('#/class');
	await page.goto('about:blank');
	site.served.requested.length = 0;
	return page;
}

/** Opens the first lesson, and enters a line before its machines have started. */
async function enterEarly(page: Page, line: string): Promise<void> {
	const release = await hold(page, /assets\/index-.*\.js/);
	await page.goto(`${site.origin}/first-swarm.html`, { waitUntil: 'commit' });
	await page.locator('.first-screen textarea').focus();
	await page.keyboard.insertText(line);
	await page.keyboard.press('Enter');
	release();
}

it('requests nothing else while the first command waits for its code', async () => {
	const page = await blankPage();
	// Disable the page's timeouts of a second or more, so that they can't fire on a slow machine.
	await page.addInitScript(
		'{ const set = setTimeout; setTimeout = (run, ms, ...rest) => set(run, ms >= 1000 ? 1e9 : ms, ...rest); }'
	);
	const release = await hold(page, /sim-first-api/);
	await enterEarly(page, 'docker swarm init');
	await page.locator('.xterm-rows', { hasText: 'docker swarm init' }).waitFor();
	await expect
		.poll(requested)
		.toEqual([
			'OverflowControls',
			'index',
			'live-screens',
			'rolldown-runtime',
			'sim-base',
			'sim-first-client',
			'sim-first-parser',
			'sim-first-swarm',
			'sim-rolldown-runtime',
			'spare',
			'worker'
		]);
	release();
	await shows(page, 'mgr1', 'Swarm initialized');
	await page.locator(DIAGRAM).first().waitFor();
});

it("runs the first command before xterm.js has arrived, at about the terminal's size", async () => {
	const page = await blankPage();
	const release = await hold(page, /live-screens/);
	await enterEarly(page, 'docker swarm init');
	const sizes = async (): Promise<{ columns: number; rows: number }[]> =>
		(await page.evaluate(() => window.swarmlab.recording())).inputs.filter((input) => input.type === 'size');
	await page.waitForSelector('#terminal');
	const snapshot = (): Promise<unknown> => page.evaluate(() => window.swarmlab.snapshot());
	await expect.poll(async () => Object.keys(summaryOf(await snapshot()).nodes)).toEqual(['mgr1']);
	release();
	await shows(page, 'mgr1', 'Swarm initialized');
	await expect.poll(async () => (await sizes()).length).toBeGreaterThan(1);
	const { inputs } = await page.evaluate(() => window.swarmlab.recording());
	expect(inputs.find(({ type }) => type === 'step' || type === 'key')).toMatchObject({ type: 'step' });
	const [estimated, fitted] = await sizes();
	expect(Math.abs(estimated!.columns - fitted!.columns)).toBeLessThan(4);
	expect(Math.abs(estimated!.rows - fitted!.rows)).toBeLessThan(2);
});

it.each(['sleep 1000', 'echo "unfinished'])('draws the diagram even if `%s` gets no answer', async (line) => {
	const page = await blankPage();
	await enterEarly(page, line);
	await expect.poll(() => page.locator(DIAGRAM).count()).toBeGreaterThan(0);
});

it('loads the diagram and the other commands even if nothing is typed, but leaves time for a first command', async () => {
	const page = await blankPage();
	const requestedAt = (file: string): Promise<number> =>
		page
			.context()
			.waitForEvent('request', (request) => request.url().includes(file))
			.then(() => performance.now());
	const times = Promise.all([requestedAt('sim-lists'), requestedAt('sim-tree'), requestedAt('sim-explain-goal')]);
	await page.goto(`${site.origin}/first-swarm.html`);
	await page.locator(DIAGRAM).first().waitFor();
	await expect.poll(requested).toEqual(expect.arrayContaining(['sim-lists', 'sim-tree', 'sim-catalog']));
	const [lists, ...later] = await times;
	expect(Math.min(...later) - lists).toBeGreaterThan(1000);
});
