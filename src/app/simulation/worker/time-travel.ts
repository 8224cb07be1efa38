import type { Input, Recording } from '../../../core/world/recording.ts';
import type { History } from './history.ts';
import type { Host } from './host.ts';
import type { Look, Past } from './protocol.ts';
import type { Life } from './life.ts';
import { Standby } from './standby.ts';
import { standbyPlaces } from './standby-places.ts';
import type { WorldFace } from './world-face.ts';
import { REPLAY_SLICE_MS, type Pacer } from './pacer.ts';

/** When seeking forward by at most this many events, the page receives those events instead of a full snapshot. */
const MOST_STEPS = 2000;

/** The worker's side of viewing history, branching and comparing branches. */
export class TimeTravel {
	/** Caches the worlds of the two other branches that were compared most recently. */
	private others: { life: Life; of: number }[] = [];
	private readonly standby: Standby;

	constructor(
		private readonly pacer: Pacer,
		private readonly host: Host
	) {
		this.standby = new Standby(
			() => pacer.life,
			() => this.beginning(false),
			() => this.places(),
			host
		);
	}

	/** Discards all cached and standby worlds. */
	clear(): void {
		this.others = [];
		this.standby.drop();
	}

	/** Pauses the simulation, and returns its state at a past time. */
	look({ at, since, machines }: Look): Past {
		const history = historyOf(this.pacer.theLife());
		this.pacer.pause();
		const { now } = this.pacer.theWorld().sim;
		const t = Math.min(at, now);
		if (t < now) this.standby.aim(t);
		const events = since !== undefined && since <= t ? history.between(since, t, MOST_STEPS) : undefined;
		return {
			t,
			...(events ? { events } : { view: history.at(t) }),
			lesson: history.lessonAt(t),
			output: textsOf(history, machines, t)
		};
	}

	/**
	 * Rewinds the simulation to virtual time `at`, discarding everything later. The caller must save the old recording
	 * first.
	 * @param retainedInputs inputs from the following millisecond to keep in the new branch
	 * @returns the state at the start of the new branch
	 */
	async branch(at: number, staying: readonly Input[] = []): Promise<Past> {
		// Send 'started' before anything can fail, so that the page attributes all later messages, including errors, to the
		// new branch.
		this.pacer.pause();
		this.host.post({ type: 'started' });
		if (this.pacer.opening) throw new Error('another world is being started');
		const generation = ++this.pacer.generation;
		const { standby } = this;
		if (at >= this.pacer.theWorld().sim.now) await this.pacer.finishMillisecond();
		const { inputs } = this.pacer.theWorld();
		const of = inputs.filter(({ t }) => t <= at).length;
		let isThere: boolean | undefined = false;
		while (isThere === false) {
			isThere = this.pacer.guard(() => standby.advance(at, REPLAY_SLICE_MS));
			const now = standby.reached(at);
			this.pacer.replaying = { done: inputs.filter(({ t }) => t <= now).length, of };
			this.pacer.frames.flush(false);
			if (isThere === false) await this.pacer.rest();
			if (generation !== this.pacer.generation) throw new Error('another world was started');
		}
		this.pacer.replaying = undefined;
		const life = isThere && standby.take(at);
		if (!life) throw new Error(this.pacer.stopped?.message ?? 'the simulation has stopped');
		const { world } = life;
		// If `at` is before the world's start time, use a fresh world's history, which excludes any inputs from the first
		// millisecond.
		const history = historyOf(world.sim.now > at ? this.beginning(true) : this.pacer.theLife()).upTo(
			world.sim.now,
			world.view
		);
		life.history = history;
		for (const input of staying) world.plan(input);
		while (staying.length > 0 && this.pacer.guard(() => world.sim.runUntil(staying[0]!.t)) === false)
			await this.pacer.rest();
		if (generation !== this.pacer.generation) throw new Error('another world was started');
		this.pacer.leave();
		this.others = [];
		this.pacer.frames.clear(world.inputs.length);
		life.tell(this.pacer.frames);
		this.pacer.life = life;
		this.pacer.anchor();
		this.follow();
		return {
			t: world.sim.now,
			seq: world.sim.trace.count,
			view: world.view,
			lesson: life.lesson?.state,
			output: textsOf(
				history,
				world.machines.map(({ name }) => name),
				world.sim.now
			)
		};
	}

	/** Returns another branch's state at time `at`. The branch is replayed once and then cached. */
	async beside(recording: Recording, at: number): Promise<Past> {
		let other = this.others.find(
			({ life, of }) => of === recording.end && isSameRun(life.world.recording(), recording)
		);
		if (!other) {
			const life = this.pacer.makeLife({ recording });
			other = { life, of: recording.end };
			while (!this.runOn(life, recording.end)) {
				const { awaited } = life.world.sim;
				await (awaited ? this.pacer.makers!.load(awaited) : this.pacer.rest());
			}
		}
		this.others = [other, ...this.others.filter((one) => one !== other)].slice(0, 2);
		const { life } = other;
		const history = historyOf(life);
		const t = Math.min(at, life.world.sim.now);
		return { t, view: history.at(t), lesson: history.lessonAt(t), output: {} };
	}

	private runOn({ world }: Life, end: number): boolean {
		const begun = this.host.clock();
		return world.sim.runUntil(end, () => this.host.clock() - begun >= REPLAY_SLICE_MS);
	}

	/**
	 * Returns a world at virtual time `at`, for reading files. The history doesn't include disks, so a standby world
	 * replays to that time.
	 */
	async worldAt(at = Infinity): Promise<WorldFace> {
		for (;;) {
			while (this.pacer.opening) await this.pacer.opening;
			const world = this.pacer.theWorld();
			if (at >= world.sim.now || this.pacer.replaying) return world;
			const there = this.standby.visit(at);
			if (there) return there.world;
			await this.pacer.rest();
		}
	}

	/** Lets the standby worlds catch up with the main world. */
	follow(): void {
		this.standby.follow();
	}

	/** Returns a world that becomes a copy of the main world once it has been run up to the present. */
	takeCopy(): Life {
		return this.standby.takeCopy();
	}

	private places(): number[] | undefined {
		const { pacer } = this;
		if (pacer.replaying || pacer.testing || pacer.stopped || !pacer.isAttended) return undefined;
		const { world, lesson } = pacer.theLife();
		const isSmallDevice = this.host.isSmallDevice ?? false;
		return standbyPlaces(world, { expectsTest: lesson?.expectsTest ?? false, isSmallDevice });
	}

	/** Creates a new world with the main world's configuration, but without its inputs. */
	private beginning(hasHistory: boolean): Life {
		return this.pacer.makeLife({ recording: { ...this.pacer.theWorld().recording(), inputs: [] }, hasHistory });
	}
}

function historyOf({ history }: Life): History {
	if (!history) throw new Error('this world has no history of its own');
	return history;
}

const textsOf = (history: History, machines: readonly string[], t: number): Record<string, string> =>
	Object.fromEntries(machines.map((machine) => [machine, history.textAt(machine, t)]));

/** Returns true if two recordings have identical inputs. */
const isSameRun = (lived: Recording, { inputs }: Recording): boolean =>
	JSON.stringify(lived.inputs) === JSON.stringify(inputs);
