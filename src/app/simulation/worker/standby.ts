import type { Host } from './host.ts';
import type { Life } from './life.ts';

/** The debounce, in real ms, before a standby world starts replaying to the selected time. */
const AIM_DELAY_MS = 150;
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
const MOST = 4;

interface Follower {
	life: Life;
	/** The number of the main world's inputs that have been scheduled in this world. */
	given: number;
}

const timeOf = ({ life }: Follower): number => life.world.sim.now;

/**
 * A pool of standby worlds that makes Undo, branching and tests fast. A simulation can't be rewound or copied, so these
 * worlds replay the main world's inputs in the background, and pause at times that are likely to be needed. Callers
 * take the nearest one and only simulate the remainder.
 */
export class Standby {
	private followers: Follower[] = [];
	/** The past virtual time that the user is viewing, if any. */
	private goal: number | undefined;
	/** The main world's progress when all standby worlds last reached their targets. */
	private placedAt: { steps: number; inputs: number } | undefined;
	private hasFailed = false;
	/** The virtual time at which a new world starts. It can be above 0, because forming a swarm takes a few seconds. */
	private begunAt = 0;
	private cancel: (() => void) | undefined;

	/**
	 * @param mainWorld returns the world that the page displays
	 * @param createWorld creates a new world without any inputs
	 * @param targets returns the virtual times at which standby worlds should wait, by priority, or undefined to leave
	 * them as they are
	 */
	constructor(
		private readonly present: () => Life | undefined,
		private readonly begin: () => Life,
		private readonly places: () => readonly number[] | undefined,
		private readonly host: Host
	) {}

	/** Schedules a standby world to replay up to `t`, the time that the user is viewing. */
	aim(t: number): void {
		this.goal = t;
		this.placedAt = undefined;
		this.after(AIM_DELAY_MS);
	}

	/** Schedules the standby worlds to catch up after the main world has advanced. */
	follow(): void {
		const { placedAt } = this;
		const world = this.present()?.world;
		this.goal = undefined;
		if (!world || this.cancel || this.hasFailed) return;
		if (placedAt?.inputs !== world.inputs.length || world.sim.steps - placedAt.steps >= BATCH_STEPS)
			this.after(FOLLOW_DELAY_MS);
	}

	/** Returns the virtual time of the latest standby world that hasn't passed `t`, or 0 if there is none. */
	reached(t: number): number {
		return this.before(t)?.life.world.sim.now ?? 0;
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
	visit(asked: number): Life | undefined {
		const t = this.goal ?? asked;
		// Wait for the debounce. Otherwise, dragging the timeline backwards would create a new world at every position.
		if (this.goal !== undefined && this.cancel && !this.before(t)) return undefined;
		return this.advance(t, SLICE_MS) ? this.before(t)?.life : undefined;
	}

	/**
	 * Removes and returns the standby world at `t`, to become the new main world. Standby worlds that have passed `t` are
	 * discarded.
	 */
	take(t: number): Life | undefined {
		this.stop();
		const taken = this.before(t);
		if (!taken) return undefined;
		const { world } = taken.life;
		world.dropPlanned(t);
		this.followers = this.followers.filter((one) => one !== taken && timeOf(one) <= t);
		for (const follower of this.followers) {
			follower.life.world.dropPlanned(t);
			follower.given = Math.min(follower.given, world.inputs.length);
		}
		this.goal = this.placedAt = undefined;
		return taken.life;
	}

	/**
	 * Removes and returns the most advanced standby world, with all inputs scheduled. Running it to the present yields a
	 * copy of the main world.
	 */
	takeCopy(): Life {
		const copy = this.before(Infinity) ?? this.add();
		this.giveInputs(copy, Infinity);
		this.followers = this.followers.filter((one) => one !== copy);
		this.placedAt = undefined;
		return copy.life;
	}

	/** Discards all standby worlds. */
	drop(): void {
		this.stop();
		this.followers = [];
		this.goal = this.placedAt = undefined;
		this.hasFailed = false;
	}

	private after(ms: number): void {
		this.stop();
		this.cancel = this.host.after(ms, () => this.go());
	}

	private stop(): void {
		this.cancel?.();
		this.cancel = undefined;
	}

	private go(): void {
		this.cancel = undefined;
		try {
			if (this.goal === undefined) {
				if (!this.spread()) this.after(PAUSE_MS.otherwise);
			} else if (!this.advance(this.goal, SLICE_MS)) this.after(PAUSE_MS.wanted);
		} catch {
			// Ignore errors in this speculative work. If a standby world is really needed, the replay is retried and any
			// error is reported then.
			this.drop();
			this.hasFailed = true;
		}
	}

	/**
	 * Runs one slice towards the highest-priority target that no standby world has reached.
	 * @returns true if there's nothing left to do
	 */
	private spread(): boolean {
		const world = this.present()?.world;
		const places = world && this.places();
		if (!places) return true;
		let free = this.followers;
		let vacant = 0;
		for (const [rank, place] of places.entries()) {
			// A new standby world must replay from the start, so only create one for the top target or if the pool isn't
			// full.
			const mayAdd = rank === 0 || this.followers.length < places.length;
			const follower = this.before(place, free) ?? (mayAdd ? this.add() : undefined);
			if (!follower) vacant++;
			else if (!this.run(follower, place, SLICE_MS)) return false;
			free = free.filter((one) => one !== follower);
		}
		const surplus = free.slice(vacant);
		this.followers = this.followers.filter((one) => !surplus.includes(one));
		this.placedAt = { steps: world.sim.steps, inputs: world.inputs.length };
		return true;
	}

	/** Returns the latest standby world that hasn't passed `t`. */
	private before(t: number, among = this.followers): Follower | undefined {
		return among.filter((one) => timeOf(one) <= Math.max(t, this.begunAt)).sort((a, b) => timeOf(b) - timeOf(a))[0];
	}

	private add(): Follower {
		const follower = { life: this.begin(), given: 0 };
		this.begunAt = timeOf(follower);
		this.followers = [...this.followers.slice(0, MOST - 1), follower];
		return follower;
	}

	private giveInputs(follower: Follower, upTo: number): void {
		const inputs = this.present()?.world.inputs ?? [];
		while (follower.given < inputs.length && inputs[follower.given]!.t <= upTo)
			follower.life.world.plan(inputs[follower.given++]!);
	}

	/** Runs a standby world for up to `ms` of real time, and returns true if it has reached `t`. */
	private run(follower: Follower, t: number, ms: number): boolean {
		const { sim } = follower.life.world;
		const begun = this.host.clock();
		this.giveInputs(follower, t);
		const isThere = sim.now > t || sim.runUntil(t, () => this.host.clock() - begun >= ms);
		const present = this.present();
		if (present) sim.trace.share(present.world.sim.trace);
		return isThere;
	}
}
