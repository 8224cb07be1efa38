import { Budget } from './limits/budget.ts';
import { invariant } from './invariant.ts';
import type { LazyModule } from './lazy.ts';
import { Notes } from './notes.ts';
import type { Observer } from './observer.ts';
import { QueueItem, EventQueue } from './queue.ts';
import { createRng, type Rng } from './rng.ts';
import { Scope } from './scope.ts';
import type { TypingObserver } from './typing-observer.ts';
import { Trace } from './trace.ts';

/** A handle for a callback that is scheduled at a virtual time. */
export interface Timer {
	readonly at: number;
	cancel(): void;
}

/**
 * The simulation's clock and event queue. Time is virtual, counted in whole milliseconds from the start, and only
 * advances in `step` and `runUntil`. Simultaneous events run in insertion order, so a run depends only on its seed and
 * inputs.
 */
export class Sim {
	now = 0;
	readonly rng: Rng;
	readonly trace: Trace;
	/** The root scope, from which all other scopes descend. */
	readonly root: Scope;
	/** The shared CPU budget that containers use once their own budgets are empty. */
	readonly budget: Budget;
	readonly notes = new Notes();
	observer: Observer | undefined;
	typingObserver: TypingObserver | undefined;
	/** True if the caller can load lazy modules on demand. If false, a missing module is a bug. */
	canWait = false;
	/** The number of queue items that have run so far. */
	steps = 0;
	private readonly queue = new EventQueue();
	private inserted = 0;
	/** Caches the last formatted timestamp, because thousands of tasks may need it in the same millisecond. */
	private stamp = { wallMs: NaN, text: '' };
	/**
	 * Set while the simulation is waiting for a lazy module. `rest` resumes the interrupted step before anything else
	 * runs.
	 */
	private suspended: { module: LazyModule; rest: QueueItem } | undefined;

	constructor(
		readonly seed: number | string,
		/** The wall-clock time at virtual time 0, in Unix milliseconds. */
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

	/** Returns the current wall-clock time in the RFC 3339 format of Docker's API. */
	timestamp(): string {
		if (this.stamp.wallMs !== this.wallMs) this.stamp = { wallMs: this.wallMs, text: rfc3339Nano(this.wallMs) };
		return this.stamp.text;
	}

	at(time: number, run: () => void): Timer {
		return this.insert(time, false, run);
	}

	/**
	 * Like `at`, but runs after all other events of that millisecond. External inputs use this, so that they are ordered
	 * the same way in a live run and in a replay.
	 */
	atEnd(time: number, run: () => void): Timer {
		return this.insert(time, true, run);
	}

	private insert(time: number, runsLast: boolean, run: () => void, scope?: Scope): Timer {
		invariant(time >= this.now, 'a timer in the past', time, this.now);
		const { cause, journey } = this.trace;
		const item = new QueueItem(Math.ceil(time), runsLast, ++this.inserted, run, scope, cause, journey);
		this.queue.add(item, this.now);
		return item;
	}

	/**
	 * Schedules a callback after `ms` virtual milliseconds.
	 * @param scope the timer's owner. Freezing it defers the timer, and ending it cancels the timer.
	 */
	after(ms: number, run: () => void, scope?: Scope): Timer {
		return this.insert(this.now + Math.max(0, ms), false, run, scope);
	}

	/** The lazy module that the simulation is waiting for, if any. */
	get pendingModule(): LazyModule | undefined {
		return this.suspended?.module.isLoaded ? undefined : this.suspended?.module;
	}

	/**
	 * @internal Suspends the simulation in the middle of a step. `resume` finishes the step once the module is loaded.
	 */
	suspend(module: LazyModule, resume: () => void): void {
		invariant(this.canWait, 'a lazy module is not loaded; import World from common/eager-world.ts', module.name);
		this.suspended = {
			module,
			rest: new QueueItem(this.now, false, 0, resume, undefined, this.trace.cause, this.trace.journey)
		};
	}

	/** Returns the time of the next event, or undefined if the queue is empty or a lazy module is still loading. */
	nextAt(): number | undefined {
		if (this.suspended) return this.pendingModule ? undefined : this.now;
		return this.queue.first()?.at;
	}

	/** Runs the next event. Returns false if no event can run. */
	step(): boolean {
		return this.stepUpTo(Infinity);
	}

	private stepUpTo(time: number): boolean {
		if (this.suspended) {
			if (this.pendingModule || this.now > time) return false;
			const { rest } = this.suspended;
			this.suspended = undefined;
			this.runItem(rest);
			return true;
		}
		const item = this.queue.first();
		if (!item || item.at > time) return false;
		this.queue.remove(item);
		this.now = item.at;
		this.steps++;
		this.runItem(item);
		return true;
	}

	private runItem(item: QueueItem): void {
		const { trace } = this;
		trace.cause = item.cause;
		trace.journey = item.journey;
		item.fire();
		trace.cause = 0;
		trace.journey = undefined;
	}

	/**
	 * Runs all events up to and including `time`, and then advances the clock to it.
	 * @param shouldStop checked every 64 steps. Return true to stop early.
	 * @returns true if `time` was reached
	 */
	runUntil(time: number, shouldStop?: () => boolean): boolean {
		let counter = 0;
		while (this.stepUpTo(time)) if (shouldStop && (++counter & 63) === 0 && shouldStop()) return false;
		if (this.pendingModule) return false;
		if (time > this.now) this.now = time;
		return true;
	}
}

/** Formats a time in UTC like Go's time.RFC3339Nano, which omits trailing zeros: '2026-11-20T22:14:39.12Z'. */
export function rfc3339Nano(ms: number): string {
	return new Date(ms).toISOString().replace(/\.?0{0,3}Z$/, 'Z');
}
