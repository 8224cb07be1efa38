import { Budget } from './budget.ts';
import { invariant } from './invariant.ts';
import type { Late } from './late.ts';
import { Notes } from './notes.ts';
import type { Observer } from './observer.ts';
import { Item, Queue } from './queue.ts';
import { createRng, type Rng } from './rng.ts';
import { Scope } from './scope.ts';
import { Trace } from './trace.ts';

/** One thing to do at a virtual moment. */
export interface Timer {
	readonly at: number;
	cancel(): void;
}

/**
 * The one clock and the one queue. Time is virtual, in integer milliseconds from the start of the world, and stands
 * still unless somebody calls `step` or `runUntil`. Ties are broken by order of insertion, so a run is a function of
 * its seed and inputs alone.
 */
export class Sim {
	now = 0;
	readonly rng: Rng;
	readonly trace: Trace;
	/** The outermost owner of timers and processes. */
	readonly root: Scope;
	/** What all containers can take on top of their own budgets. */
	readonly budget: Budget;
	readonly notes = new Notes();
	observer: Observer | undefined;
	/** Whoever drives this world loads the parts that it comes to wait for. Otherwise, a missing part is our mistake. */
	canWait = false;
	/** Queue items run so far. */
	steps = 0;
	private readonly queue = new Queue();
	private inserted = 0;
	/** The last time stamp: thousands of tasks may ask for the same one. */
	private stamp = { wallMs: NaN, text: '' };
	/** The rest of a step that has stopped for a part. Nothing else happens before it. */
	private standing: { part: Late; rest: Item } | undefined;

	constructor(
		readonly seed: number | string,
		/** Milliseconds since 1970 (UTC) at virtual time 0; what `date` and time stamps are made from. */
		readonly epochMs: number
	) {
		this.rng = createRng(seed);
		this.trace = new Trace(this);
		this.budget = new Budget(this);
		this.root = new Scope(this, 'world');
	}

	/** Virtual wall clock in milliseconds since 1970. */
	get wallMs(): number {
		return this.epochMs + this.now;
	}

	/** As Docker's API prints times. */
	timestamp(): string {
		if (this.stamp.wallMs !== this.wallMs) this.stamp = { wallMs: this.wallMs, text: rfc3339Nano(this.wallMs) };
		return this.stamp.text;
	}

	at(time: number, run: () => void): Timer {
		return this.insert(time, false, run);
	}

	/**
	 * Like `at`, but after everything else that happens in that millisecond: where inputs from outside come in. So a
	 * replay, which knows them beforehand, and a live run, which does not, do the same in the same order.
	 */
	atEnd(time: number, run: () => void): Timer {
		return this.insert(time, true, run);
	}

	private insert(time: number, late: boolean, run: () => void, scope?: Scope): Timer {
		invariant(time >= this.now, 'a timer in the past', time, this.now);
		const { cause, journey } = this.trace;
		const item = new Item(Math.ceil(time), late, ++this.inserted, run, scope, cause, journey);
		this.queue.add(item, this.now);
		return item;
	}

	/** @param scope the timer waits while this is frozen, and ends with it */
	after(ms: number, run: () => void, scope?: Scope): Timer {
		return this.insert(this.now + Math.max(0, ms), false, run, scope);
	}

	/** The part that the world is standing still for, until it's there. */
	get awaited(): Late | undefined {
		return this.standing?.part.isThere ? undefined : this.standing?.part;
	}

	/** @internal Stops everything in the middle of a step; `goOn` is the rest of it. */
	standStill(part: Late, goOn: () => void): void {
		invariant(this.canWait, 'a part that nobody has loaded; import World from common/eager-world.ts', part.name);
		this.standing = { part, rest: new Item(this.now, false, 0, goOn, undefined, this.trace.cause, this.trace.journey) };
	}

	/** Time of the next thing to do, or undefined when the queue is empty or the world stands still. */
	nextAt(): number | undefined {
		if (this.standing) return this.awaited ? undefined : this.now;
		return this.queue.first()?.at;
	}

	/** Does the next thing. Returns false when there is none. */
	step(): boolean {
		return this.stepUpTo(Infinity);
	}

	private stepUpTo(time: number): boolean {
		if (this.standing) {
			if (this.awaited || this.now > time) return false;
			const { rest } = this.standing;
			this.standing = undefined;
			this.turn(rest);
			return true;
		}
		const item = this.queue.first();
		if (!item || item.at > time) return false;
		this.queue.remove(item);
		this.now = item.at;
		this.steps++;
		this.turn(item);
		return true;
	}

	private turn(item: Item): void {
		const { trace } = this;
		trace.cause = item.cause;
		trace.journey = item.journey;
		item.fire();
		trace.cause = 0;
		trace.journey = undefined;
	}

	/**
	 * Does everything up to and including `time`, then sets the clock to it.
	 * @param enough asked after every 64 steps; true stops early (the clock then stands at the last step).
	 * @returns true when `time` was reached.
	 */
	runUntil(time: number, enough?: () => boolean): boolean {
		let counter = 0;
		while (this.stepUpTo(time)) if (enough && (++counter & 63) === 0 && enough()) return false;
		if (this.awaited) return false;
		if (time > this.now) this.now = time;
		return true;
	}
}

/** Go's time.RFC3339Nano in UTC: no zeros at the end of the fraction ('2026-11-20T22:14:39.12Z'). */
export function rfc3339Nano(ms: number): string {
	return new Date(ms).toISOString().replace(/\.?0*Z$/, 'Z');
}
