// Tests recording files: a saved session replays exactly, and an invalid file changes nothing.
import type { Page } from 'playwright';
import { describe, expect, it } from 'vitest';
import { page as en } from '../../../src/languages/en/page.ts';
import { readRecording, type Recording } from '../../../src/core/world/recording.ts';
import { createWorld } from '../../../src/cli/create-world.ts';
import { World } from '../../../src/common/eager-world.ts';
import { WAYS } from '../../support/saved-ways.ts';
import { waitVirtual, pauseClock, waitForLayout, waitForFrames } from '../support/waits.ts';
import { enterTerminal, prompted, screen, shows, startSandbox, textOf, typeLine, useSite } from '../support/site.ts';
import { fromMenu } from '../support/workspace.ts';
import { advanceWorkerClock } from '../support/worker.ts';

const site = useSite().withoutMotion();

async function openFile(page: Page, name: string, text: string | Buffer): Promise<void> {
	await page.setInputFiles('input[type=file]', { name, mimeType: 'application/json', buffer: Buffer.from(text) });
}

/** Pauses the simulation, and returns its recording and trace hash once they're stable. */
async function moment(page: Page): Promise<{ recording: Recording; hash: string }> {
	await pauseClock(page);
	const look = () => page.evaluate(() => Promise.all([window.swarmlab.recording(), window.swarmlab.hash()]));
	for (;;) {
		const [recording, hash] = await look();
		await waitForLayout(page);
		await advanceWorkerClock(page, 500);
		const [later, laterHash] = await look();
		// Try again if the terminal was resized in between, because redrawing its prompt changes the trace.
		if (later.inputs.slice(recording.inputs.length).some(({ type }) => type === 'size')) continue;
		expect(laterHash).toBe(hash);
		return { recording, hash };
	}
}

async function sandbox(): Promise<Page> {
	const page = await site.open('#/sandbox');
	await startSandbox(page, 3, 2);
	await enterTerminal(page, 'mgr2');
	await typeLine(page, 'docker service create --detach --name web --replicas 3 -p 80:80 nginx:alpine');
	await prompted(page, 'mgr2');
	return page;
}

describe('a saved recording', () => {
	it('replays with the same hash in another browser and in Node', async () => {
		const page = await sandbox();
		await page.evaluate(() => window.swarmlab.fault('stop leader'));
		await typeLine(page, 'docker no');
		await waitVirtual(page, 2500);
		const { recording, hash } = await moment(page);
		const [download] = await Promise.all([page.waitForEvent('download'), fromMenu(page, en.top.save)]);
		const text = await textOf(download);
		expect(JSON.parse(text)).toEqual(recording);
		console.log(
			`saved: ${text.length} characters, ${recording.inputs.length} inputs, ${recording.end} virtual ms, hash ${hash}`
		);

		const world = new World(readRecording(text));
		world.sim.runUntil(recording.end);
		expect(world.sim.trace.hash()).toBe(hash);

		const other = await site.open('#/sandbox');
		await openFile(other, 'saved.json', text);
		await shows(other, 'mgr2', 'docker no');
		// Wait for the rendered terminal. Its text is available before the replay has ended, and pausing doesn't stop a replay.
		await other.locator('.xterm-rows').waitFor();
		const again = await moment(other);
		// The second page keeps running and may resize its terminals, so its recording extends the original.
		expect(again.recording.inputs.slice(0, recording.inputs.length)).toEqual(recording.inputs);
		expect(again.recording.end).toBeGreaterThanOrEqual(recording.end);
		const twin = new World(again.recording);
		twin.sim.runUntil(again.recording.end);
		expect(again.hash).toBe(twin.sim.trace.hash());
		expect(await screen(other, 'mgr2')).toContain('docker service create --detach --name web');
	});

	it('stays paused if it was paused during the replay', async () => {
		const data = 'docker service create --detach --name web --replicas 3 -p 80:80 nginx:alpine\r';
		const start = createWorld({ cluster: '3m2w' }).recording();
		const inputs = [{ t: start.end + 9000, type: 'key', machine: 'mgr2', data }];
		const recording = { ...start, inputs, end: start.end + 12_000 };
		const other = await site.open('#/sandbox');
		const paused = other.evaluate(async () => {
			const isThere = (): boolean => {
				try {
					return window.swarmlab.screen('mgr2').includes('service create');
				} catch {
					return false;
				}
			};
			while (!isThere()) await new Promise((resolve) => setTimeout(resolve));
			window.swarmlab.pause();
		});
		await openFile(other, 'saved.json', JSON.stringify(recording));
		await paused;
		// `recording` waits until the replay has finished.
		const { end } = await other.evaluate(() => window.swarmlab.recording());
		// Allow 100 virtual ms although the simulation is paused, because a resized terminal may still redraw its prompt.
		expect(await advanceWorkerClock(other, 1000)).toBeLessThan(end + 100);
		await waitForFrames(other);
		expect(await other.locator('#time, .time-tools').first().getAttribute('data-playing')).toBe('false');
	});

	it("restores a lesson's step and goals", async () => {
		const page = await site.open('#/lesson/pi-swarm-mode/version');
		await enterTerminal(page, 'pi6');
		await typeLine(page, 'docker version');
		await expect.poll(() => page.locator('.goals li').textContent()).toContain('reached');
		const { recording } = await moment(page);
		const other = await site.open('#/sandbox');
		await openFile(other, 'lesson.json', JSON.stringify(recording));
		await expect.poll(() => other.locator('h1').first().textContent()).toBe('Check the Docker version');
		await expect.poll(() => other.locator('.goals li').textContent()).toContain('reached');
		await shows(other, 'pi6', 'linux/arm');
	});
});

const good = {
	version: 1,
	seed: 1,
	era: '28.2',
	cluster: { machines: [{ name: 'mgr1', role: 'manager', host: 1 }], formed: true, network: '10.0.0.' },
	lesson: '',
	inputs: [],
	end: 0
};

describe('opening a file', () => {
	const bad: [what: string, text: string | Buffer, says: string][] = [
		[
			'a legacy encoding',
			Buffer.from(JSON.stringify({ ...good, lesson: 'Jürgen' }), 'latin1'),
			en.recording.why.encoding
		],
		['half a file', JSON.stringify(good).slice(0, 60), en.recording.why.json],
		['a picture', '\u0089PNG\r\n', en.recording.why.json],
		['something else', '{"hello":1}', en.recording.why.other],
		['another version', JSON.stringify({ ...good, version: 9 }), 'version 9'],
		['an unknown Docker', JSON.stringify({ ...good, era: '99.9' }), 'Docker 99.9'],
		[
			'a key to a machine that is not there',
			JSON.stringify({ ...good, inputs: [{ t: 1, type: 'key', machine: 'mgr7', data: 'x' }], end: 5 }),
			'inputs[0].machine'
		],
		[
			'time that runs backwards',
			JSON.stringify({
				...good,
				inputs: [
					{ t: 9, type: 'fault', text: 'heal' },
					{ t: 3, type: 'fault', text: 'heal' }
				],
				end: 9
			}),
			'inputs[1].t'
		],
		['no machines', JSON.stringify({ ...good, cluster: { ...good.cluster, machines: [] } }), 'cluster.machines']
	];

	it("refuses one that isn't a recording with the reason and loses nothing, but accepts one that Notepad has saved", async () => {
		const page = await sandbox();
		await page.keyboard.type('kept');
		// Poll, because a notice resizes the terminal, and a single read could see a half-redrawn prompt.
		let before = '';
		await expect.poll(async () => (before = await screen(page, 'mgr2'))).toMatch(/\$ kept$/);
		for (const [what, text, says] of bad) {
			await openFile(page, 'bad.json', text);
			await expect.poll(() => page.locator('.page > .note').textContent(), { message: what }).toContain(says);
			expect(await page.locator('.page > .note').textContent(), what).toContain(en.recording.unchanged);
			await page.getByRole('button', { name: 'Dismiss' }).click();
		}
		await expect.poll(() => screen(page, 'mgr2')).toBe(before);
		expect(
			await page
				.evaluate(() => window.swarmlab.recording())
				.then(({ inputs }) => inputs.some((input) => input.type === 'key'))
		).toBe(true);

		// cli/saved-files.long tries the other encodings.
		const inputs = [{ t: 9000, type: 'key', machine: 'mgr1', data: 'echo Jürgen 你好' }];
		await openFile(page, 'saved.json', WAYS['Notepad']!(JSON.stringify({ ...good, inputs, end: 9500 }, null, 1)));
		await shows(page, 'mgr1', 'Jürgen 你好');
		expect(await page.locator('.page > .note').count()).toBe(0);
	});
});
