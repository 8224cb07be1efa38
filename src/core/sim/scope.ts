import type { Sim, Timer } from './sim.ts';
import { Proc, type Process, type SpawnOptions } from './process.ts';

/** Enforces a container's memory limit, and handles its processes' uncaught errors. */
export interface Supervisor {
	/** Reports that the running process needs at least this much memory. */
	requireMemory(proc: Proc, bytes: number): void;
	/**
	 * Called when a process exceeds Swarmlab's own memory limit. Returns true if it is killed for exceeding its
	 * container's limit instead.
	 */
	onMemoryExceeded(proc: Proc): boolean;
	/** Returns true if an uncaught error should just end the process, instead of being reported as a bug. */
	isExpectedError(error: unknown): boolean;
}

/**
 * Owns the timers and processes of a machine, a daemon or a leader's term. Ending the scope stops them all, like a
 * crash. State that must survive, such as a disk, belongs outside the scope.
 */
export class Scope {
	/** The supervisor of this scope's processes. Child scopes inherit it. */
	supervisor: Supervisor | undefined;
	/** @internal The root simulation. It is faster to access than `sim`, which may be a view with a clock offset. */
	readonly kernel: Sim;
	/** The running processes, oldest first. An array is efficient, because the newest process usually exits first. */
	private readonly procs: Proc[] = [];
	private readonly children = new Set<Scope>();
	private readonly endCallbacks: (() => void)[] = [];
	private ended = false;
	private frozen = false;
	private held: (() => void)[] = [];

	constructor(
		readonly sim: Sim,
		readonly name: string,
		private readonly parent?: Scope
	) {
		this.kernel = parent?.kernel ?? sim;
	}

	get isEnded(): boolean {
		return this.ended;
	}

	/**
	 * Creates a child scope, which ends when this scope ends.
	 * @param sim a view from `withClock`, if the child has its own clock
	 */
	child(name: string, sim = this.sim): Scope {
		const scope = new Scope(sim, `${this.name}/${name}`, this);
		scope.supervisor = this.supervisor;
		this.children.add(scope);
		return scope;
	}

	after(ms: number, run: () => void): Timer {
		return this.kernel.after(ms, run, this);
	}

	/** Calls `run` every `ms`, first after `firstMs` (default `ms`), until the scope ends or `cancel` is called. */
	every(ms: number, run: () => void, firstMs = ms): Timer {
		let current: Timer | undefined;
		let cancelled = false;
		const turn = (): void => {
			if (cancelled) return;
			// Clear the trace cause, so that periodic events such as heartbeats don't form an endless causal chain.
			this.sim.trace.cause = 0;
			current = this.after(ms, turn);
			run();
		};
		current = this.after(firstMs, turn);
		return {
			at: current.at,
			cancel() {
				cancelled = true;
				current?.cancel();
			}
		};
	}

	/** Starts a process. Its first step is queued for the current virtual time, and doesn't run synchronously. */
	spawn(body: Process<number>, options: SpawnOptions): Proc {
		const proc = new Proc(this, body, options);
		if (this.ended) {
			proc.destroy();
			return proc;
		}
		this.procs.push(proc);
		proc.start();
		return proc;
	}

	/** @internal Removes a process that has exited. */
	forget(proc: Proc): void {
		const { procs } = this;
		if (procs[procs.length - 1] === proc) procs.pop();
		else if (!this.ended) procs.splice(procs.lastIndexOf(proc), 1);
	}

	/** Runs the callback when the scope ends, or immediately if it has already ended. */
	onEnd(callback: () => void): void {
		if (this.ended) callback();
		else this.endCallbacks.push(callback);
	}

	/**
	 * Stops all timers, processes and child scopes immediately, like a crash. Then runs the `onEnd` callbacks in reverse
	 * order.
	 */
	end(): void {
		if (this.ended) return;
		this.ended = true;
		for (const child of [...this.children]) child.end();
		for (const proc of this.procs.splice(0)) proc.destroy();
		this.held = [];
		this.parent?.children.delete(this);
		for (const callback of this.endCallbacks.splice(0).reverse()) callback();
	}

	/** Pauses the scope. Timers and processes that become due are deferred until `thaw`. */
	freeze(): void {
		this.frozen = true;
	}

	thaw(): void {
		if (!this.frozen) return;
		this.frozen = false;
		for (const run of this.held.splice(0)) this.sim.after(0, () => this.whenThawed(run));
	}

	get isFrozen(): boolean {
		for (let scope: Scope | undefined = this; scope; scope = scope.parent) if (scope.frozen) return true;
		return false;
	}

	/**
	 * Runs the callback now, or defers it while this scope or an ancestor is frozen. The callback is dropped if the scope
	 * ends.
	 */
	whenThawed(run: () => void): void {
		if (this.ended) return;
		for (let scope: Scope | undefined = this; scope; scope = scope.parent) {
			if (scope.frozen) {
				scope.held.push(() => this.whenThawed(run));
				return;
			}
		}
		run();
	}
}
