// Tests undo while the simulation is paused, so that all actions have the same timestamp.
import { expect, it } from 'vitest';
import { Driver } from '../../../../src/app/simulation/worker/driver.ts';
import { loadWorldFactory } from '../../../../src/app/simulation/worker/world-factory.ts';
import type { FromWorker } from '../../../../src/app/simulation/worker/protocol.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import type { Input, Recording } from '../../../../src/core/world/recording.ts';
import { World } from '../../../../src/common/eager-world.ts';

const EMPTY: Recording = {
	version: 1,
	seed: 3,
	era: '28.2',
	cluster: { machines: numberedMachines(1, 2), formed: true, network: DEFAULT_NETWORK },
	lesson: '',
	inputs: [],
	end: 0
};
const BEGINNING = new World(EMPTY).sim.now;

async function replayed(inputs: Input[]): Promise<{ driver: Driver; posted: FromWorker[] }> {
	const posted: FromWorker[] = [];
	const driver = new Driver(loadWorldFactory, {
		// The clock is frozen, so no frame ever becomes due.
		clock: () => 0,
		after(ms, run) {
			const timer = ms === 0 ? setImmediate(run) : undefined;
			return () => clearImmediate(timer);
		},
		post: (message) => posted.push(message)
	});
	const start = { recording: { ...EMPTY, inputs, end: inputs.at(-1)!.t }, playing: false, speed: 1 };
	// Start twice, so that the second start happens when the driver has just posted a frame and the next isn't due yet.
	await driver.start(start);
	posted.length = 0;
	await driver.start(start);
	return { driver, posted };
}

it.each([BEGINNING, BEGINNING + 500])('undoes actions one by one at %i ms', async (t) => {
	const inputs: Input[] = [
		{ t, type: 'key', machine: 'mgr1', data: 'echo one\r' },
		{ t, type: 'fault', text: 'power off wrk1' },
		{ t, type: 'key', machine: 'mgr1', data: 'echo two\r' },
		{ t, type: 'fault', text: 'power off wrk2' }
	];
	const { driver } = await replayed(inputs);
	for (let left = inputs.length - 1; left >= 0; left--) {
		const act = driver.lastAction()!;
		const past = await driver.branch(act.t - 1, act.before);
		const recording = driver.recording();
		expect(recording.inputs).toEqual(inputs.slice(0, left));
		const { sim } = new World(recording);
		sim.runUntil(recording.end);
		expect([driver.hash(), past.seq]).toEqual([sim.trace.hash(), sim.trace.count]);
		expect(past.output['mgr1']!.match(/echo \w+/g) ?? []).toEqual(
			['echo one', 'echo two'].slice(0, Math.ceil(left / 2))
		);
	}
	expect(driver.lastAction()).toBeUndefined();
});

it("tells the page that an `undo` at the end of a recording was replayed, so that it isn't done again", async () => {
	const { driver, posted } = await replayed([
		{ t: BEGINNING + 100, type: 'fault', text: 'power off wrk1' },
		{ t: BEGINNING + 200, type: 'key', machine: 'mgr1', data: 'undo\r' }
	]);
	driver.pause();
	const told = posted.flatMap((message) =>
		message.type === 'frame' && message.events.some(({ type }) => type === 'undo') ? message.status : []
	);
	expect(told.map(({ replaying }) => replaying)).toEqual([{ done: 2, of: 2 }]);
});
