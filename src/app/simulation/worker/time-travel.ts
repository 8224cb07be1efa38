import type { ClusterView } from '../../../core/view/cluster.ts';
import type { Input, Recording } from '../../../core/world/recording.ts';
import type { History } from './history.ts';
import type { Host } from './host.ts';
import type { SeekRequest, PastState } from './protocol.ts';
import type { WorldInstance } from './world-instance.ts';
import { StandbyPool } from './standby.ts';
import { standbyTargets } from './standby-targets.ts';
import type { WorldApi } from './world-api.ts';
import { REPLAY_SLICE_MS, type Pacer } from './pacer.ts';

/** When seeking forward by at most this many events, the page receives those events instead of a full snapshot. */
const MAX_DELTA_EVENTS = 2000;

/** The worker's side of viewing history, branching and comparing branches. */
export class TimeTravel {
	/** Caches the worlds of the two other branches that were compared most recently. */
	private others: { instance: WorldInstance; of: number }[] = [];
	private readonly standby: StandbyPool;

	constructor(
		private readonly pacer: Pacer,
		private readonly host: Host
	) {
		this.standby = new StandbyPool(
			() => pacer.instance,
			() => this.createFresh(false),
			() => this.targets(),
			host
		);
	}

	/** Discards all cached and standby worlds. */
	clear(): void {
		this.others = [];
		this.standby.clear();
	}

	/** Pauses the simulation, and returns its state at a past time. */
	seek({ at, since, machines }: SeekRequest): PastState {
		const history = historyOf(this.pacer.requireInstance());
		this.pacer.pause();
		const { now } = this.pacer.requireWorld().sim;
		const t = Math.min(at, now);
		if (t < now) this.standby.seek(t);
		const events = since !== undefined && since <= t ? history.between(since, t, MAX_DELTA_EVENTS) : undefined;
		return {
			t,
			...(events ? { events } : { view: history.at(t) }),
			lesson: history.lessonAt(t),
			output: textsOf(history, machines, t)
		};
	}

	/** Pauses the simulation, and returns the cluster's state just after the event `seq` at time `t`. */
	still(t: number, seq: number): ClusterView {
		this.pacer.pause();
		return historyOf(this.pacer.requireInstance()).at(t, seq);
	}

	/**
	 * Rewinds the simulation to virtual time `at`, discarding everything later. The caller must save the old recording
	 * first.
	 * @param retainedInputs inputs from the following millisecond to keep in the new branch
	 * @returns the state at the start of the new branch
	 */
	async branch(at: number, retainedInputs: readonly Input[] = []): Promise<PastState> {
		// Send 'started' before anything can fail, so that the page attributes all later messages, including errors, to the
		// new branch.
		this.pacer.pause();
		this.host.post({ type: 'started' });
		if (this.pacer.opening) throw new Error('another world is being started');
		const generation = ++this.pacer.generation;
		const { standby } = this;
		if (at >= this.pacer.requireWorld().sim.now) await this.pacer.finishMillisecond();
		const { inputs } = this.pacer.requireWorld();
		const of = inputs.filter(({ t }) => t <= at).length;
		let hasArrived: boolean | undefined = false;
		while (hasArrived === false) {
			hasArrived = this.pacer.guard(() => standby.advance(at, REPLAY_SLICE_MS));
			const now = standby.reached(at);
			this.pacer.replaying = { done: inputs.filter(({ t }) => t <= now).length, of };
			this.pacer.frames.flush(false);
			if (hasArrived === false) await this.pacer.yieldToEventLoop();
			if (generation !== this.pacer.generation) throw new Error('another world was started');
		}
		this.pacer.replaying = undefined;
		const instance = hasArrived && standby.take(at);
		if (!instance) throw new Error(this.pacer.stopped?.message ?? 'the simulation has stopped');
		const { world } = instance;
		// If `at` is before the world's start time, use a fresh world's history, which excludes any inputs from the first
		// millisecond.
		const history = historyOf(world.sim.now > at ? this.createFresh(true) : this.pacer.requireInstance()).upTo(
			world.sim.now,
			world.view
		);
		instance.history = history;
		for (const input of retainedInputs) world.plan(input);
		while (retainedInputs.length > 0 && this.pacer.guard(() => world.sim.runUntil(retainedInputs[0]!.t)) === false)
			await this.pacer.yieldToEventLoop();
		if (generation !== this.pacer.generation) throw new Error('another world was started');
		this.pacer.detach();
		this.others = [];
		this.pacer.frames.clear(world.inputs.length);
		instance.setListener(this.pacer.slowMotion);
		this.pacer.instance = instance;
		this.pacer.anchor();
		this.follow();
		return {
			t: world.sim.now,
			seq: world.sim.trace.count,
			view: world.view,
			lesson: instance.lesson?.state,
			output: textsOf(
				history,
				world.machines.map(({ name }) => name),
				world.sim.now
			)
		};
	}

	/** Returns another branch's state at time `at`. The branch is replayed once and then cached. */
	async stateOfBranch(recording: Recording, at: number): Promise<PastState> {
		let other = this.others.find(
			({ instance, of }) => of === recording.end && isSameRun(instance.world.recording(), recording)
		);
		if (!other) {
			const instance = this.pacer.createInstance({ recording });
			other = { instance, of: recording.end };
			while (!this.runSlice(instance, recording.end)) {
				const { pendingModule: awaited } = instance.world.sim;
				await (awaited ? this.pacer.factory!.load(awaited) : this.pacer.yieldToEventLoop());
			}
		}
		this.others = [other, ...this.others.filter((one) => one !== other)].slice(0, 2);
		const { instance } = other;
		const history = historyOf(instance);
		const t = Math.min(at, instance.world.sim.now);
		return { t, view: history.at(t), lesson: history.lessonAt(t), output: {} };
	}

	private runSlice({ world }: WorldInstance, end: number): boolean {
		const begun = this.host.clock();
		return world.sim.runUntil(end, () => this.host.clock() - begun >= REPLAY_SLICE_MS);
	}

	/**
	 * Returns a world at virtual time `at`, for reading files. The history doesn't include disks, so a standby world
	 * replays to that time.
	 */
	async worldAt(at = Infinity): Promise<WorldApi> {
		for (;;) {
			while (this.pacer.opening) await this.pacer.opening;
			const world = this.pacer.requireWorld();
			if (at >= world.sim.now || this.pacer.replaying) return world;
			const there = this.standby.visit(at);
			if (there) return there.world;
			await this.pacer.yieldToEventLoop();
		}
	}

	/** Lets the standby worlds catch up with the main world. */
	follow(): void {
		this.standby.follow();
	}

	/** Returns a world that becomes a copy of the main world once it has been run up to the present. */
	takeCopy(): WorldInstance {
		return this.standby.takeCopy();
	}

	private targets(): number[] | undefined {
		const { pacer } = this;
		if (pacer.replaying || pacer.testing || pacer.stopped || !pacer.isAttended) return undefined;
		const { world, lesson } = pacer.requireInstance();
		const isSmallDevice = this.host.isSmallDevice ?? false;
		return standbyTargets(world, { expectsTest: lesson?.expectsTest ?? false, isSmallDevice });
	}

	/** Creates a new world with the main world's configuration, but without its inputs. */
	createFresh(hasHistory: boolean): WorldInstance {
		return this.pacer.createInstance({
			recording: { ...this.pacer.requireWorld().recording(), inputs: [] },
			hasHistory
		});
	}
}

function historyOf({ history }: WorldInstance): History {
	if (!history) throw new Error('this world has no history of its own');
	return history;
}

const textsOf = (history: History, machines: readonly string[], t: number): Record<string, string> =>
	Object.fromEntries(machines.map((machine) => [machine, history.textAt(machine, t)]));

/** Returns true if two recordings have identical inputs. */
const isSameRun = (replayed: Recording, { inputs }: Recording): boolean =>
	JSON.stringify(replayed.inputs) === JSON.stringify(inputs);
