import type { Host } from './host.ts';
import type { WorldInstance } from './world-instance.ts';

/** The debounce, in real ms, before a standby world starts replaying to the selected time. */
const SEEK_DEBOUNCE_MS = 150;
/** The delay between an input and background replaying, in real ms, so that the input's output appears first. */
const FOLLOW_DELAY_MS = 500;
const SLICE_MS = 8;
/**
 * The pause between slices, which lets the page's requests and the main world run. It's shorter while the user is
 * viewing history.
 */
const PAUSE_MS = { wanted: 1, otherwise: 12 } as const;
/** Without new input, standby worlds only catch up once the main world has run this many steps. */
const BATCH_STEPS = 500;
/** The maximum number of standby worlds. */
const MAX_WORLDS = 4;

interface StandbyWorld {
	instance: WorldInstance;
	/** The number of the main world's inputs that have been scheduled in this world. */
	inputCount: number;
}

const timeOf = ({ instance }: StandbyWorld): number => instance.world.sim.now;

/**
 * A pool of standby worlds that makes Undo, branching and tests fast. A simulation can't be rewound or copied, so these
 * worlds replay the main world's inputs in the background, and pause at times that are likely to be needed. Callers
 * take the nearest one and only simulate the remainder.
 */
export class StandbyPool {
	private worlds: StandbyWorld[] = [];
	/** The past virtual time that the user is viewing, if any. */
	private seekTime: number | undefined;
	/** The main world's progress when all standby worlds last reached their targets. */
	private placedAt: { steps: number; inputs: number } | undefined;
	private hasFailed = false;
	/** The virtual time at which a new world starts. It can be above 0, because forming a swarm takes a few seconds. */
	private startedAt = 0;
	private cancel: (() => void) | undefined;

	/**
	 * @param mainWorld returns the world that the page displays
	 * @param createWorld creates a new world without any inputs
	 * @param targets returns the virtual times at which standby worlds should wait, by priority, or undefined to leave
	 * them as they are
	 */
	constructor(
		private readonly mainWorld: () => WorldInstance | undefined,
		private readonly createWorld: () => WorldInstance,
		private readonly targets: () => readonly number[] | undefined,
		private readonly host: Host
	) {}

	/** Schedules a standby world to replay up to `t`, the time that the user is viewing. */
	seek(t: number): void {
		this.seekTime = t;
		this.placedAt = undefined;
		this.after(SEEK_DEBOUNCE_MS);
	}

	/** Schedules the standby worlds to catch up after the main world has advanced. */
	follow(): void {
		const { placedAt } = this;
		const world = this.mainWorld()?.world;
		this.seekTime = undefined;
		if (!world || this.cancel || this.hasFailed) return;
		if (placedAt?.inputs !== world.inputs.length || world.sim.steps - placedAt.steps >= BATCH_STEPS)
			this.after(FOLLOW_DELAY_MS);
	}

	/** Returns the virtual time of the latest standby world that hasn't passed `t`, or 0 if there is none. */
	reached(t: number): number {
		return this.before(t)?.instance.world.sim.now ?? 0;
	}

	/**
	 * Runs a standby world towards `t` for up to `ms` of real time.
	 * @returns true if it has reached `t`
	 */
	advance(t: number, ms: number): boolean {
		this.stop();
		return this.run(this.before(t) ?? this.add(), t, ms);
	}

	/**
	 * Runs a standby world for one slice towards the time that the user is viewing.
	 * @param fallbackTime the target time if the user isn't viewing history
	 * @returns the world once it has reached the target. It stays in the pool.
	 */
	visit(fallbackTime: number): WorldInstance | undefined {
		const t = this.seekTime ?? fallbackTime;
		// Wait for the debounce. Otherwise, dragging the timeline backwards would create a new world at every position.
		if (this.seekTime !== undefined && this.cancel && !this.before(t)) return undefined;
		return this.advance(t, SLICE_MS) ? this.before(t)?.instance : undefined;
	}

	/**
	 * Removes and returns the standby world at `t`, to become the new main world. Standby worlds that have passed `t` are
	 * discarded.
	 */
	take(t: number): WorldInstance | undefined {
		this.stop();
		const taken = this.before(t);
		if (!taken) return undefined;
		const { world } = taken.instance;
		world.dropPlanned(t);
		this.worlds = this.worlds.filter((one) => one !== taken && timeOf(one) <= t);
		for (const standby of this.worlds) {
			standby.instance.world.dropPlanned(t);
			standby.inputCount = Math.min(standby.inputCount, world.inputs.length);
		}
		this.seekTime = this.placedAt = undefined;
		return taken.instance;
	}

	/**
	 * Removes and returns the most advanced standby world, with all inputs scheduled. Running it to the present yields a
	 * copy of the main world.
	 */
	takeCopy(): WorldInstance {
		const copy = this.before(Infinity) ?? this.add();
		this.scheduleInputs(copy, Infinity);
		this.worlds = this.worlds.filter((one) => one !== copy);
		this.placedAt = undefined;
		return copy.instance;
	}

	/** Discards all standby worlds. */
	clear(): void {
		this.stop();
		this.worlds = [];
		this.seekTime = this.placedAt = undefined;
		this.hasFailed = false;
	}

	private after(ms: number): void {
		this.stop();
		this.cancel = this.host.after(ms, () => this.tick());
	}

	private stop(): void {
		this.cancel?.();
		this.cancel = undefined;
	}

	private tick(): void {
		this.cancel = undefined;
		try {
			if (this.seekTime === undefined) {
				if (!this.fillTargets()) this.after(PAUSE_MS.otherwise);
			} else if (!this.advance(this.seekTime, SLICE_MS)) this.after(PAUSE_MS.wanted);
		} catch {
			// Ignore errors in this speculative work. If a standby world is really needed, the replay is retried and any
			// error is reported then.
			this.clear();
			this.hasFailed = true;
		}
	}

	/**
	 * Runs one slice towards the highest-priority target that no standby world has reached.
	 * @returns true if there's nothing left to do
	 */
	private fillTargets(): boolean {
		const world = this.mainWorld()?.world;
		const targets = world && this.targets();
		if (!targets) return true;
		let free = this.worlds;
		let vacant = 0;
		for (const [rank, target] of targets.entries()) {
			// A new standby world must replay from the start, so only create one for the top target or if the pool isn't
			// full.
			const mayAdd = rank === 0 || this.worlds.length < targets.length;
			const standby = this.before(target, free) ?? (mayAdd ? this.add() : undefined);
			if (!standby) vacant++;
			else if (!this.run(standby, target, SLICE_MS)) return false;
			free = free.filter((one) => one !== standby);
		}
		const surplus = free.slice(vacant);
		this.worlds = this.worlds.filter((one) => !surplus.includes(one));
		this.placedAt = { steps: world.sim.steps, inputs: world.inputs.length };
		return true;
	}

	/** Returns the latest standby world that hasn't passed `t`. */
	private before(t: number, among = this.worlds): StandbyWorld | undefined {
		return among.filter((one) => timeOf(one) <= Math.max(t, this.startedAt)).sort((a, b) => timeOf(b) - timeOf(a))[0];
	}

	private add(): StandbyWorld {
		const standby = { instance: this.createWorld(), inputCount: 0 };
		this.startedAt = timeOf(standby);
		this.worlds = [...this.worlds.slice(0, MAX_WORLDS - 1), standby];
		return standby;
	}

	private scheduleInputs(standby: StandbyWorld, upTo: number): void {
		const inputs = this.mainWorld()?.world.inputs ?? [];
		while (standby.inputCount < inputs.length && inputs[standby.inputCount]!.t <= upTo)
			standby.instance.world.plan(inputs[standby.inputCount++]!);
	}

	/** Runs a standby world for up to `ms` of real time, and returns true if it has reached `t`. */
	private run(standby: StandbyWorld, t: number, ms: number): boolean {
		const { sim } = standby.instance.world;
		const started = this.host.clock();
		this.scheduleInputs(standby, t);
		const hasArrived = sim.now > t || sim.runUntil(t, () => this.host.clock() - started >= ms);
		const main = this.mainWorld();
		if (main) sim.trace.share(main.world.sim.trace);
		return hasArrived;
	}
}
