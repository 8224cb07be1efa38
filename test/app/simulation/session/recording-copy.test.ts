import { expect, it } from 'vitest';
// Load all modules eagerly. A lazy import that is still pending when this file ends would fail in later test files.
import '../../../../src/common/eager-world.ts';
import { RecordingCopy } from '../../../../src/app/simulation/session/recording-copy.ts';
import { sandboxRecording } from '../../../../src/app/tools/sandbox/start-shape.ts';
import { Driver } from '../../../../src/app/simulation/worker/driver.ts';
import { loadWorldFactory } from '../../../../src/app/simulation/worker/world-factory.ts';
import { loadModule } from '../../../../src/app/simulation/worker/lazy.ts';
import type { FromWorker } from '../../../../src/app/simulation/worker/protocol.ts';
import { outsideModule } from '../../../../src/core/world/outside/lazy.ts';
import { readRecording, type Input, type Recording } from '../../../../src/core/world/recording.ts';

const EMPTY = sandboxRecording({ managers: 1, workers: 1, formed: true, era: '28.2', seed: 7 });
const key = (t: number, data: string): Input => ({ t, type: 'key', machine: 'mgr1', data });

/** Sets up a paused simulation and a page that only receives messages. The frame timer never fires. */
async function listening(recording: Recording) {
	const page = { copy: new RecordingCopy(recording), posted: [] as FromWorker[] };
	const driver = new Driver(loadWorldFactory, {
		clock: () => 0,
		after(ms, run) {
			const timer = ms === 0 ? setImmediate(run) : undefined;
			return () => clearImmediate(timer);
		},
		post(message) {
			page.posted.push(message);
			if (message.type === 'recorded') page.copy.add(message.first, message.inputs);
		}
	});
	await driver.start({ recording, playing: false, speed: 1 });
	return { driver, page };
}

it('contains every kind of input as soon as the simulation has accepted it', async () => {
	// Preload the simulated browser, or the world would block on its first page request.
	await loadModule(outsideModule);
	const { driver, page } = await listening({ ...EMPTY, inputs: [key(20_000, 'echo before\r')], end: 21_000 });
	const acts = [
		() => driver.receive({ type: 'input', machine: 'mgr1', text: 'hostname\r' }),
		() => driver.receive({ type: 'resize', machine: 'wrk1', columns: 100, rows: 30 }),
		() => void driver.run('wrk1', 'echo beside'),
		() => void driver.browse({ url: 'http://10.0.0.1/', method: 'GET', body: '' }),
		() => void driver.fault('power off wrk1')
	];
	for (const [i, act] of acts.entries()) {
		act();
		const { inputs } = page.copy.confirmed(21_000);
		expect(inputs).toHaveLength(i + 2);
		expect(inputs).toEqual(driver.recording().inputs);
	}
});

it('receives each input once, before the terminal output that it causes', async () => {
	const { driver, page } = await listening(EMPTY);
	page.posted.length = 0;
	for (const text of 'ab') driver.receive({ type: 'input', machine: 'mgr1', text });
	expect(page.posted).toMatchObject([
		{ type: 'recorded', first: 0, inputs: [{ data: 'a' }] },
		{ type: 'output', text: 'a' },
		{ type: 'recorded', first: 1, inputs: [{ data: 'b' }] },
		{ type: 'output', text: 'b' }
	]);
});

it("tracks a replay's position before each input takes effect, and keeps the remaining inputs if it stops", async () => {
	const inputs = [key(20_000, 'echo one\r'), key(20_000, 'echo two\r'), key(21_000, 'echo three\r')];
	const { driver, page } = await listening({ ...EMPTY, inputs, end: 22_000 });
	const told = page.posted.filter((message) => message.type === 'recorded');
	expect(told).toEqual(inputs.map((input, first) => ({ type: 'recorded', first, inputs: [input] })));
	const copy = new RecordingCopy(driver.recording());
	copy.update({ ...EMPTY, inputs: inputs.slice(0, 1), end: 20_000 });
	expect(copy.reached).toBe(1);
	expect(copy.confirmed(20_000)).toMatchObject({ inputs, end: 22_000 });
});

it('follows a branch from where it begins', async () => {
	const inputs = [key(20_000, 'a'), key(21_000, 'b'), key(22_000, 'c')];
	const { driver, page } = await listening({ ...EMPTY, inputs, end: 23_000 });
	await driver.branch(20_500);
	page.copy = new RecordingCopy(driver.recording());
	page.copy.update(driver.recording());
	driver.receive({ type: 'input', machine: 'mgr1', text: 'd' });
	expect(page.copy.confirmed(20_500).inputs).toEqual([key(20_000, 'a'), key(20_500, 'd')]);
});

it('stores in-flight keystrokes exactly once', () => {
	const copy = new RecordingCopy(EMPTY);
	// Autoplay typed this command, to reach a later step of a lesson.
	const played = key(10, 'docker swarm init\r');
	copy.type('mgr1', 'l');
	copy.type('mgr1', 'l');
	copy.add(0, [played]);
	expect(copy.withTyped(30).inputs).toEqual([played, key(30, 'l'), key(30, 'l')]);
	// The same keystroke arrives twice: first in a call's response, then in the stream.
	copy.update({ ...EMPTY, inputs: [played, key(20, 'l')], end: 20 });
	copy.add(1, [key(20, 'l')]);
	expect(copy.withTyped(30).inputs).toEqual([played, key(20, 'l'), key(30, 'l')]);
	expect(copy.confirmed(30).inputs).toEqual([played, key(20, 'l')]);
});

it("ends after its last input, even if the page's clock is behind", () => {
	const copy = new RecordingCopy(EMPTY);
	copy.add(0, [key(5000, 'a')]);
	copy.type('mgr1', 'b');
	const stored = readRecording(JSON.stringify(copy.withTyped(100)));
	expect(stored).toMatchObject({ inputs: [key(5000, 'a'), key(5000, 'b')], end: 5000 });
});
