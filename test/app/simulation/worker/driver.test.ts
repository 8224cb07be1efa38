import { beforeEach, describe, expect, it } from 'vitest';
import { LazyModule } from '../../../../src/core/sim/lazy.ts';
import { numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import type { Recording } from '../../../../src/core/world/recording.ts';
import { Driver } from '../../../../src/app/simulation/worker/driver.ts';
import { loadWorldFactory } from '../../../../src/app/simulation/worker/world-factory.ts';
import type { FromWorker, StartRequest } from '../../../../src/app/simulation/worker/protocol.ts';
import type { WorldFactory } from '../../../../src/app/simulation/worker/world-api.ts';
import { createWorld } from '../../stand-in/world.ts';
import { Desk } from './desk.ts';

const standInMakers = ({ recording }: StartRequest): Promise<WorldFactory> =>
	Promise.resolve({ world: () => createWorld(recording), lesson: () => undefined, load: () => Promise.resolve() });

const recording: Recording = {
	version: 1,
	seed: 7,
	era: '28.2',
	cluster: { machines: numberedMachines(3, 1), formed: true, network: '10.0.0.' },
	lesson: '',
	inputs: [],
	end: 0
};

describe('the driver of a world', () => {
	let desk: Desk;
	beforeEach(async () => {
		desk = new Desk(standInMakers);
		await desk.driver.start({ recording, playing: true, speed: 1 });
	});

	it("reports each command's complete terminal output", () => {
		desk.driver.receive({ type: 'input', machine: 'mgr1', text: 'hostname\r' });
		desk.pass(1000);
		desk.driver.receive({ type: 'input', machine: 'mgr1', text: 'echo two\r' });
		desk.pass(1000);
		const printed = desk.posted.flatMap((message) => (message.type === 'frame' ? (message.printed ?? []) : []));
		const texts = new Map<number, string>();
		for (const { id, text } of printed) texts.set(id, (texts.get(id) ?? '') + text);
		expect([...texts.values()].map((text) => text.split('\r\n')[1])).toEqual(['hostname', 'echo two']);
		expect(new Set(printed.map(({ machine }) => machine))).toEqual(new Set(['mgr1']));
	});

	it('posts "started" between the old world\'s messages and the new world\'s', async () => {
		desk.driver.receive({ type: 'input', machine: 'mgr1', text: 'echo old\r' });
		const started = desk.driver.start({ recording, playing: true, speed: 1 });
		desk.pass(1000);
		await started;
		desk.pass(1000);
		const at = desk.posted.findLastIndex(({ type }) => type === 'started');
		const printed = (messages: FromWorker[]): string =>
			messages.map((message) => (message.type === 'output' ? message.text : '')).join('');
		expect(printed(desk.posted.slice(0, at))).toContain('echo old');
		expect(printed(desk.posted.slice(at))).toMatch(/mgr1/);
		expect(printed(desk.posted.slice(at))).not.toContain('old');
	});

	it('lets as much virtual time pass as real time at speed 1', () => {
		desk.pass(2000);
		expect(desk.status.now).toBeGreaterThan(1900);
		expect(desk.status.now).toBeLessThanOrEqual(2000);
	});

	it("doesn't make a command wait again if it was entered while the page was loading", () => {
		desk.driver.receive({ type: 'input', machine: 'mgr1', text: 'sleep 1\r', isOverdue: true });
		desk.pass(100);
		expect(desk.status.now).toBeGreaterThanOrEqual(1000);
		desk.pass(1900);
		expect(desk.status.now).toBeGreaterThan(2800);
		expect(desk.status.now).toBeLessThanOrEqual(3000);
	});

	it('goes a hundred times as fast at speed 100, and ten times as slow at 0.1', () => {
		desk.driver.setSpeed(100);
		desk.pass(1000);
		const fast = desk.status.now;
		expect(fast).toBeGreaterThan(95_000);
		desk.driver.setSpeed(0.01);
		desk.pass(20);
		expect(desk.status.speed).toBe(0.1);
		desk.pass(1000);
		const slow = desk.status.now;
		desk.pass(1000);
		expect(desk.status.now - slow).toBeGreaterThan(80);
		expect(desk.status.now - slow).toBeLessThan(120);
	});

	it("doesn't advance time while paused, but still echoes input", () => {
		desk.pass(500);
		desk.driver.pause();
		const then = desk.status.now;
		desk.driver.receive({ type: 'input', machine: 'mgr1', text: 'ls' });
		desk.pass(5000);
		expect(desk.status.now).toBe(then);
		expect(desk.output('mgr1')).toMatch(/ls$/);
	});

	it("keeps echoing while paused, beyond a terminal's output limit per millisecond", async () => {
		const real = new Desk(standInMakers);
		real.makers = loadWorldFactory;
		await real.driver.start({ recording, playing: true, speed: 1 });
		real.pass(500);
		real.driver.pause();
		const then = real.status.now;
		real.driver.receive({ type: 'input', machine: 'mgr1', text: `echo ${'x'.repeat(600)} end` });
		expect(real.output('mgr1')).toMatch(/x end$/);
		real.driver.receive({ type: 'resize', machine: 'mgr1', columns: 50, rows: 20 });
		expect(real.output('mgr1')).toMatch(/x end.*x end$/s);
		real.pass(5000);
		expect(real.status.now - then).toBeLessThan(10);
	});

	it('steps to the next visible event', () => {
		desk.driver.pause();
		const events = () => desk.posted.flatMap((message) => (message.type === 'frame' ? message.events : []));
		const before = events().length;
		desk.driver.stepEvent();
		expect(events().length).toBeGreaterThan(before);
		expect(desk.status.playing).toBe(false);
	});

	it('waits while a terminal is more than 128 KiB behind, still accepts Ctrl-C, and resumes once it has drawn', () => {
		desk.driver.receive({ type: 'input', machine: 'mgr1', text: 'flood\r' });
		desk.pass(2000);
		expect(desk.status.waiting).toBe(true);
		const stuck = desk.status.now;
		desk.driver.receive({ type: 'input', machine: 'mgr1', text: 'x' });
		expect(desk.output('mgr1')).toMatch(/x$/);
		desk.pass(3000);
		expect(desk.status.now).toBe(stuck);
		desk.driver.receive({ type: 'ack', machine: 'mgr1', length: desk.output('mgr1').length });
		desk.pass(1000);
		expect(desk.status.waiting).toBe(false);
		expect(desk.status.now).toBeGreaterThan(stuck + 800);
	});

	it("keeps posting frames after the computer wakes from an hour's sleep", () => {
		desk.pass(100);
		desk.now += 3_600_000;
		desk.pass(1000);
		// The driver may catch up on the missed hour, but must post frames along the way instead of blocking until it's done.
		const frames = desk.posted.filter((message) => message.type === 'frame');
		expect(frames.length).toBeGreaterThan(10);
	});

	it('resolves a `run` call when its command ends in virtual time', async () => {
		const result = desk.driver.run('mgr2', 'false');
		desk.pass(1000);
		expect(await result).toMatchObject({ code: 1 });
	});

	it('reports the input and stops responding when the simulation throws', async () => {
		desk.driver.receive({ type: 'input', machine: 'mgr1', text: 'throw\r' });
		const stopped = desk.posted.find((message) => message.type === 'stopped');
		expect(stopped).toMatchObject({ stopped: { message: 'Error: the stand-in was told to throw' } });
		expect(desk.posted.filter(({ type }) => type === 'recorded')).toMatchObject([{ inputs: [{ data: 'throw\r' }] }]);
		await expect(desk.driver.run('mgr1', 'ls')).rejects.toThrow('told to throw');
	});

	it('stops a world that spends 30 s on one virtual millisecond, but not one that is merely slow', async () => {
		for (const delay of [0, 1]) {
			const own = new Desk(standInMakers);
			const world = createWorld(recording);
			const work = (): void => {
				own.now += 10;
				world.sim.after(delay, work);
			};
			world.sim.after(100, work);
			own.makers = () => ({ world: () => world, lesson: () => undefined, load: () => Promise.resolve() });
			await own.driver.start({ recording, playing: true, speed: 1 });
			own.pass(25_000);
			expect(own.posted.filter(({ type }) => type === 'stopped')).toEqual([]);
			own.pass(25_000);
			const stops = own.posted.filter(({ type }) => type === 'stopped');
			expect(stops).toMatchObject(delay === 0 ? [{ stopped: { cause: 'hang' } }] : []);
		}
	});

	describe('while a lazy module is loading, the driver', () => {
		/** Starts a world that needs a lazy module after 100 ms. */
		async function waiting(load: () => Promise<void>, part: LazyModule): Promise<Desk> {
			const own = new Desk(standInMakers);
			const world = createWorld(recording);
			world.sim.canWait = true;
			world.sim.after(100, () => world.sim.suspend(part, () => {}));
			own.makers = () => ({ world: () => world, lesson: () => undefined, load });
			await own.driver.start({ recording, playing: true, speed: 1 });
			own.pass(5000);
			return own;
		}

		it('reports the keystroke that needs the module exactly once', async () => {
			const part = new LazyModule('a table');
			const own = new Desk(standInMakers);
			const world = createWorld(recording);
			let arrive = (): void => {};
			world.sim.canWait = true;
			own.makers = () => ({
				world: () => world,
				lesson: () => undefined,
				load: () => new Promise((there) => (arrive = there))
			});
			await own.driver.start({ recording, playing: true, speed: 1 });
			own.pass(100);
			const keys = (): unknown[] =>
				own.posted.flatMap((message) => (message.type === 'recorded' ? message.inputs : []));
			world
				.terminal('mgr1')
				.onOutput(() => part.isLoaded || world.sim.pendingModule || world.sim.suspend(part, () => {}));
			own.driver.receive({ type: 'input', machine: 'mgr1', text: '\r' });
			own.pass(1000);
			expect(world.sim.pendingModule).toBe(part);
			expect(keys()).toHaveLength(1);
			part.provide({});
			arrive();
			await new Promise(setImmediate);
			own.pass(1000);
			expect(keys()).toMatchObject([{ type: 'key', data: '\r' }]);
		});

		it("holds the clock, and doesn't catch up afterwards", async () => {
			const part = new LazyModule('a table');
			const requests: (() => void)[] = [];
			const own = await waiting(() => new Promise((resolve) => requests.push(resolve)), part);
			expect(own.driver.recording().end).toBe(100);
			expect(own.wakings).toBeLessThan(200);
			expect(requests).toHaveLength(1);
			part.provide({});
			requests[0]!();
			await new Promise(setImmediate);
			own.pass(1000);
			own.driver.pause();
			expect(own.status.now).toBe(1100);
		});

		it('stops the world if the module fails to load', async () => {
			const own = await waiting(() => Promise.reject(new Error('Failed to fetch')), new LazyModule('a table'));
			await new Promise(setImmediate);
			expect(own.posted.filter(({ type }) => type === 'stopped')).toMatchObject([
				{ stopped: { message: 'Error: Failed to fetch', cause: 'file', at: 100 } }
			]);
		});

		it('reports a load failure during startup', async () => {
			const own = new Desk(standInMakers);
			own.makers = () => Promise.reject(new Error('Failed to fetch'));
			expect(await own.driver.start({ recording, playing: true, speed: 1 })).toEqual([]);
			expect(own.posted.at(-1)).toMatchObject({ stopped: { cause: 'file' } });
		});
	});

	it('only creates the world of the latest start, however long an earlier one takes to load', async () => {
		const { promise: waiting, resolve: arrive } = Promise.withResolvers<void>();
		const driver = new Driver(
			(start) => (start.speed === 1 ? waiting : Promise.resolve()).then(() => standInMakers(start)),
			{
				clock: () => 0,
				after: () => () => undefined,
				post: () => undefined
			}
		);
		const first = driver.start({ recording, playing: false, speed: 1 });
		const second = await driver.start({ recording: { ...recording, seed: 8 }, playing: false, speed: 2 });
		arrive();
		expect(await first).toEqual([]);
		expect(second).toHaveLength(4);
		expect(driver.recording().seed).toBe(8);
	});

	it('replays its own recording with the same events and trace', async () => {
		desk.driver.receive({ type: 'input', machine: 'mgr1', text: 'ls' });
		desk.pass(700);
		desk.driver.receive({ type: 'input', machine: 'mgr1', text: ' -l\r' });
		desk.pass(400);
		await desk.driver.fault('stop mgr1');
		desk.pass(6000);
		desk.driver.pause();
		const recording = desk.driver.recording();
		const hash = desk.driver.hash();
		expect(recording.inputs).toHaveLength(3);
		const other = new Desk(standInMakers);
		const started = other.driver.start({ recording, playing: false, speed: 1 });
		while (other.status === undefined || other.status.now < recording.end) {
			other.pass(50);
			await Promise.resolve();
		}
		await started;
		expect(other.driver.hash()).toBe(hash);
		expect(other.driver.recording()).toEqual(recording);
	});

	it('omits heartbeats at speed 10 and above', () => {
		desk.driver.setSpeed(25);
		desk.posted = [];
		desk.pass(2000);
		const events = desk.posted.flatMap((message) => (message.type === 'frame' ? message.events : []));
		expect(events.filter((event) => event.type === 'net.send')).toEqual([]);
	});

	const frames = () => desk.posted.filter((message) => message.type === 'frame');

	it('posts at most one frame for each 16 ms', () => {
		desk.posted = [];
		for (let i = 0; i < 200; i++) {
			desk.driver.receive({ type: 'input', machine: 'mgr1', text: 'ls\r' });
			desk.pass(5);
		}
		expect(frames().length).toBeGreaterThan(20);
		expect(frames().length).toBeLessThanOrEqual(64);
	});

	it('wakes up twice a second while the page is idle, without losing virtual time', async () => {
		// Use the real simulation, to check that the managers' constant heartbeats don't cause extra wake-ups.
		desk.makers = loadWorldFactory;
		await desk.driver.start({ recording, playing: true, speed: 1 });
		desk.driver.pause();
		desk.driver.play();
		const begun = desk.status.now;
		desk.pass(40_000);
		desk.wakings = 0;
		desk.pass(50_000);
		expect(desk.wakings).toBeLessThanOrEqual(110);
		desk.driver.pause();
		expect(desk.status.now - begun).toBe(90_000);
	});

	it('posts ten frames a second while only time passes, then slows to one per second, and later to one per five seconds', () => {
		desk.posted = [];
		desk.pass(1000);
		expect(frames()).toHaveLength(10);
		desk.pass(2000);
		desk.posted = [];
		desk.pass(10_000);
		expect(frames()).toHaveLength(10);
		desk.pass(10_000);
		desk.posted = [];
		desk.pass(50_000);
		expect(frames()).toHaveLength(10);
		for (const frame of frames()) expect(frame.status.now % 5000).toBeLessThan(20);
		// Typing must get a prompt response, even at the lowest frame rate.
		const before = desk.status.now;
		desk.posted = [];
		desk.pass(500);
		desk.driver.receive({ type: 'input', machine: 'mgr1', text: 'hostname\r' });
		expect(desk.output('mgr1')).toContain('hostname');
		desk.pass(100);
		expect(desk.status.now - before).toBeGreaterThanOrEqual(500);
	});
});
