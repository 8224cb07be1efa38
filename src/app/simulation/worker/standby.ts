import type { Host } from './host.ts';
import type { Life } from './life.ts';

/** Real milliseconds for which a moment has to be looked at before a follower sets out for it. */
const AIM_DELAY_MS = 150;
/** Real milliseconds between an input and the followers' work, so that its answer comes first. */
const FOLLOW_DELAY_MS = 500;
const SLICE_MS = 8;
/** Between two slices: the page asks for other moments in the meantime, and the world in view comes first. */
const PAUSE_MS = { wanted: 1, otherwise: 12 } as const;
/** Without a new input, followers only wake up after this many steps of the simulation. */
const BATCH_STEPS = 500;
/** The most followers while somebody looks around in the past. */
const MOST = 4;

interface Follower {
	life: Life;
	/** How many of the inputs of the world in view it has been given. */
	given: number;
}

const timeOf = ({ life }: Follower): number => life.world.sim.now;

/**
 * A simulation can't be rewound or copied. So a few followers replay the inputs of the world in view in the background, and wait
 * where they're likely to be needed. Undo, a branch or a test takes the nearest one, which only has to simulate the rest.
 */
export class Standby {
	private followers: Follower[] = [];
	/** The moment that's looked at. */
	private goal: number | undefined;
	/** How far the world in view had got when all followers were last in their places. */
	private placedAt: { steps: number; inputs: number } | undefined;
	private hasFailed = false;
	/** The virtual time of a new world. Forming a swarm takes a few seconds. */
	private begunAt = 0;
	private cancel: (() => void) | undefined;

	/**
	 * @param present the world in view
	 * @param begin makes another world without any inputs
	 * @param places the virtual times at which followers should wait, the most important first; undefined: leave them alone
	 */
	constructor(
		private readonly present: () => Life | undefined,
		private readonly begin: () => Life,
		private readonly places: () => readonly number[] | undefined,
		private readonly host: Host
	) {}

	/** Somebody looks at a moment: a follower should soon be there. */
	aim(t: number): void {
		this.goal = t;
		this.placedAt = undefined;
		this.after(AIM_DELAY_MS);
	}

	/** Nobody looks at the past, and the world in view has gone on. */
	follow(): void {
		const { placedAt } = this;
		const world = this.present()?.world;
		this.goal = undefined;
		if (!world || this.cancel || this.hasFailed) return;
		if (placedAt?.inputs !== world.inputs.length || world.sim.steps - placedAt.steps >= BATCH_STEPS)
			this.after(FOLLOW_DELAY_MS);
	}

	/** The virtual time of the nearest follower before `t`. */
	reached(t: number): number {
		return this.before(t)?.life.world.sim.now ?? 0;
	}

	/** Simulates for `ms` real milliseconds. @returns whether a follower has reached `t` */
	advance(t: number, ms: number): boolean {
		this.stop();
		return this.run(this.before(t) ?? this.add(), t, ms);
	}

	/**
	 * Simulates one slice, towards the moment that's looked at by now.
	 * @param asked the moment to use if none is looked at
	 * @returns the world at that moment, once there is one. It stays a follower
	 */
	visit(asked: number): Life | undefined {
		const t = this.goal ?? asked;
		// Somebody who drags the time backwards would need another world for each moment on the way.
		if (this.goal !== undefined && this.cancel && !this.before(t)) return undefined;
		return this.advance(t, SLICE_MS) ? this.before(t)?.life : undefined;
	}

	/** Hands over the follower at `t` as the new world in view. The earlier ones go on as its followers. */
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

	/** Hands over the latest follower, with all inputs so far. Once it has run up to the present, it's a copy of the world in view. */
	takeCopy(): Life {
		const copy = this.before(Infinity) ?? this.add();
		this.giveInputs(copy, Infinity);
		this.followers = this.followers.filter((one) => one !== copy);
		this.placedAt = undefined;
		return copy.life;
	}

	/** Another session begins. */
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
			// Nobody has asked for a follower yet. If somebody does, it's tried again, and the page says what's wrong.
			this.drop();
			this.hasFailed = true;
		}
	}

	/** Simulates one slice for the most important place that has no follower yet. @returns whether there's nothing left to do */
	private spread(): boolean {
		const world = this.present()?.world;
		const places = world && this.places();
		if (!places) return true;
		let free = this.followers;
		let vacant = 0;
		for (const [rank, place] of places.entries()) {
			// A new follower has to replay everything. Only the first place is worth that while others could still be used.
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

	/** The nearest follower that hasn't passed `t`. */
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

	/** @returns whether the follower has reached `t` within `ms` real milliseconds */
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
