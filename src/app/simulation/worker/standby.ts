import type { Host } from './host.ts';
import type { Life } from './life.ts';

/** Real milliseconds for which a moment has to be looked at before a world sets out for it. */
const REST_MS = 150;
const SLICE_MS = 8;
/** Between two slices: the page asks for other moments in the meantime, and the world in view comes first. */
const PAUSE_MS = { wanted: 1, otherwise: 24 } as const;
/** Most events from one world to the next, while `MOST` are enough for that: a computer lives through them in a quarter of a second. */
const GAP = 4000;
const MOST = 12;

interface Follower {
	life: Life;
	/** How many of the inputs of the world in view it has been given. */
	given: number;
}

/**
 * There's no way back in a simulation. So other worlds live through the same inputs as the one in view, at a distance, spread
 * over its past. If the learner goes on from an earlier moment, the nearest one before it only has to make up for the rest, and
 * takes the place of the one in view.
 */
export class Standby {
	/** The latest first. */
	private followers: Follower[] = [];
	/** The moment that's looked at. */
	private goal: number | undefined;
	/** Events of the world in view when the others were last spread over its past. */
	private spreadAt = 0;
	private begunAt = 0;
	private cancel: (() => void) | undefined;

	/**
	 * @param present the one in view
	 * @param begin makes another one without any inputs
	 */
	constructor(
		private readonly present: () => Life | undefined,
		private readonly begin: () => Life,
		private readonly host: Host
	) {}

	/** Somebody looks at a moment: a world should soon be there. */
	aim(t: number): void {
		this.goal = t;
		this.after(REST_MS);
	}

	/** Nobody looks at the past, and the world in view has gone on. */
	follow(): void {
		const isAimed = this.goal !== undefined;
		this.goal = undefined;
		const events = this.present()?.world.sim.trace.kept.length ?? 0;
		if (isAimed || (!this.cancel && events - this.spreadAt > GAP / 4)) this.after(PAUSE_MS.otherwise);
	}

	/** Virtual time that the world has reached from which somebody goes on at `t`. */
	reached(t: number): number {
		return this.before(t)?.life.world.sim.now ?? 0;
	}

	/** Lives on for a while. @returns whether a world is there */
	advance(t: number, ms: number): boolean {
		this.stop();
		const begun = this.host.clock();
		return this.live(this.before(t) ?? this.add(), t, () => this.host.clock() - begun >= ms);
	}

	/**
	 * Lives on for a slice, towards the moment that's looked at by now.
	 * @param asked counts if none is
	 * @returns the world that's there, once there is one. It stays a follower
	 */
	visit(asked: number): Life | undefined {
		const t = this.goal ?? asked;
		// Somebody who drags the time backwards would need another world for each moment on the way.
		if (this.goal !== undefined && this.cancel && !this.before(t)) return undefined;
		return this.advance(t, SLICE_MS) ? this.before(t)?.life : undefined;
	}

	/** The world that's at `t`. The others go on as its followers. */
	take(t: number): Life | undefined {
		this.stop();
		const taken = this.before(t);
		if (!taken) return undefined;
		const { world } = taken.life;
		world.dropPlanned(t);
		this.followers = this.followers.filter((one) => one !== taken && one.life.world.sim.now <= t);
		for (const follower of this.followers) {
			follower.life.world.dropPlanned(t);
			follower.given = Math.min(follower.given, world.inputs.length);
		}
		this.goal = undefined;
		this.spreadAt = 0;
		return taken.life;
	}

	/** Another session begins. */
	drop(): void {
		this.stop();
		this.followers = [];
		this.goal = undefined;
		this.spreadAt = 0;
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
			// Nobody has asked for them yet. If somebody does, it's tried again, and the page says what's wrong.
			this.drop();
			this.spreadAt = Infinity;
		}
	}

	/** Lets the one that's farthest behind its place live on for a while. @returns whether all are in their places */
	private spread(): boolean {
		const sim = this.present()?.world.sim;
		if (!sim) return true;
		const events = sim.trace.kept.length;
		const count = Math.min(MOST, Math.ceil(events / GAP) - 1);
		const begun = this.host.clock();
		for (let i = 0; i < count; i++) {
			const follower = this.followers[i] ?? this.add();
			const { kept } = follower.life.world.sim.trace;
			const place = (events * (count - i)) / (count + 1);
			if (kept.length >= place - GAP / 4) continue;
			this.live(follower, sim.now - 1, () => kept.length >= place || this.host.clock() - begun >= SLICE_MS);
			return false;
		}
		this.spreadAt = events;
		return true;
	}

	private before(t: number): Follower | undefined {
		return this.followers.find(({ life }) => life.world.sim.now <= Math.max(t, this.begunAt));
	}

	private add(): Follower {
		const follower = { life: this.begin(), given: 0 };
		this.begunAt = follower.life.world.sim.now;
		this.followers.push(follower);
		return follower;
	}

	private live(follower: Follower, t: number, enough: () => boolean): boolean {
		const { world } = follower.life;
		const present = this.present()?.world;
		if (present) {
			for (const input of present.inputs.slice(follower.given)) world.plan(input);
			follower.given = present.inputs.length;
		}
		const isThere = world.sim.now > t || world.sim.runUntil(t, enough);
		if (present) world.sim.trace.share(present.sim.trace);
		return isThere;
	}
}
