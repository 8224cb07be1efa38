import type { Budget } from './limits/budget.ts';
import { CallStack } from './call-stack.ts';
import { InvariantError } from './invariant.ts';
import type { LazyModule } from './lazy.ts';
import type { Scope } from './scope.ts';
import type { Timer } from './sim.ts';

/**
 * A simulated process: a generator that yields system calls. `Proc` resumes it when each call completes, so it can be
 * interrupted at any call and never waits in real time.
 */
export type Process<R = number> = Generator<Syscall, R, unknown>;

export type Syscall =
	| { call: 'sleep'; ms: number }
	| { call: 'park'; on: WaitQueue; timeoutMs: number | undefined; isAnswer: boolean }
	| { call: 'pause' }
	| { call: 'self' }
	| { call: 'await'; module: LazyModule }
	| { call: 'nest'; process: Process<unknown> };

/** Linux signal numbers on x86 and ARM. Source: signal(7). */
// prettier-ignore
export const SIGNAL_NUMBER = {
	SIGHUP: 1, SIGINT: 2, SIGQUIT: 3, SIGILL: 4, SIGTRAP: 5, SIGABRT: 6, SIGBUS: 7, SIGFPE: 8,
	SIGKILL: 9, SIGUSR1: 10, SIGSEGV: 11, SIGUSR2: 12, SIGPIPE: 13, SIGALRM: 14, SIGTERM: 15, SIGSTKFLT: 16,
	SIGCHLD: 17, SIGCONT: 18, SIGSTOP: 19, SIGTSTP: 20, SIGTTIN: 21, SIGTTOU: 22, SIGURG: 23, SIGXCPU: 24,
	SIGXFSZ: 25, SIGVTALRM: 26, SIGPROF: 27, SIGWINCH: 28, SIGIO: 29, SIGPWR: 30, SIGSYS: 31
} as const;
export type SignalName = keyof typeof SIGNAL_NUMBER;

/** Returns true if the signal's default action terminates the process. */
export function isFatal(signal: SignalName): boolean {
	return !/^SIG(CHLD|CONT|URG|WINCH|STOP|TSTP|TTIN|TTOU)$/.test(signal);
}

/** Thrown into a process by `kill`. If it isn't caught, the process exits with 128 plus the signal number. */
export class Signal extends Error {
	override name = 'Signal';
	constructor(readonly signal: SignalName) {
		super(signal);
	}
}

/** After this many `pause` calls in one virtual millisecond, a process must sleep. */
const PAUSES_PER_MS = 100;
/** After this many budget steps in one virtual millisecond, a process must sleep. */
const STEPS_PER_MS = 20_000;

/** The interval at which a stalled process checks whether it can continue. */
const STALL_POLL_MS = 1_000;

/** The system calls that `Proc` handles. `CallStack` handles 'nest'. */
type Call = Exclude<Syscall, { call: 'nest' }>;

const PAUSE: Syscall = { call: 'pause' };
const SELF: Syscall = { call: 'self' };

export function* sleep(ms: number): Process<void> {
	yield { call: 'sleep', ms };
}

/**
 * Waits until the queue is notified. Returns false on timeout.
 * @param isAnswer true if the process is waiting for the response to its own request. It then keeps its own trace
 * cause, instead of inheriting the notifier's.
 */
export function* park(on: WaitQueue, timeoutMs?: number, isAnswer = false): Process<boolean> {
	return (yield parkSyscall(on, timeoutMs, isAnswer)) as boolean;
}

/** Returns the system call that `park` yields. Hot code yields it directly, to avoid allocating a generator. */
export function parkSyscall(on: WaitQueue, timeoutMs?: number, isAnswer = false): Syscall {
	return { call: 'park', on, timeoutMs, isAnswer };
}

/** Lets a busy process be interrupted. After `PAUSES_PER_MS` calls, the process sleeps for one virtual millisecond. */
export function* pause(): Process<void> {
	yield PAUSE;
}

let running: Proc | undefined;

/** Returns the process that is currently executing, if any. */
export const runningProc = (): Proc | undefined => running;

/**
 * Charges steps to the running process's budget, if it has one. Throttling only happens at the next `pause` or `work`.
 */
export function spend(steps: number): void {
	running?.spend(steps);
}

/** Like `spend`, but also pauses the process if it has spent its budget or done a lot of work in this millisecond. */
export function* work(steps: number): Process<void> {
	if (running?.spend(steps)) yield PAUSE;
}

/** Returns the calling process. */
export function* self(): Process<Proc> {
	return (yield SELF) as Proc;
}

/**
 * Like `yield* process`, but without growing the JavaScript stack. Use it where user input controls the recursion
 * depth.
 */
export function* nested<R>(process: Process<R>): Process<R> {
	return (yield { call: 'nest', process }) as R;
}

type Waiter = (notified: boolean) => void;

/** A set of processes that are waiting for a notification, like a condition variable. */
export class WaitQueue {
	/** The first waiter is stored separately, so that most queues never allocate a Set. */
	private first: Waiter | undefined;
	private others: Set<Waiter> | undefined;

	get size(): number {
		return (this.first ? 1 : 0) + (this.others?.size ?? 0);
	}

	notifyAll(): void {
		const others = this.others && [...this.others];
		this.first?.(true);
		if (others) for (const resume of others) resume(true);
	}

	/** Adds a waiter, and returns a function that removes it. */
	add(resume: Waiter): () => void {
		this.enter(resume);
		return () => this.leave(resume);
	}

	/** @internal Like `add`, but without allocating a closure. */
	enter(resume: Waiter): void {
		if (this.size === 0) this.first = resume;
		else if (resume !== this.first) (this.others ??= new Set()).add(resume);
	}

	/** @internal Removes a waiter. */
	leave(resume: Waiter): void {
		if (resume === this.first) this.first = undefined;
		else this.others?.delete(resume);
	}
}

export interface SpawnOptions {
	name: string;
	/** The process group (shell job) to join. Signals sent to a group reach all its members. */
	group?: ProcGroup;
	/** The CPU budget. Defaults to the spawning process's budget, if both are in the same scope. */
	budget?: Budget;
	/** Called with the exit code when the process ends, even if it is destroyed along with its scope. */
	onExit?: (code: number) => void;
}

export class ProcGroup {
	readonly members = new Set<Proc>();
	kill(signal: SignalName): void {
		for (const proc of [...this.members]) proc.kill(signal);
	}
}

/** Runs a process: resumes its generator, handles its system calls and delivers signals. */
export class Proc {
	readonly name: string;
	/** The exit code, or undefined while the process is running. It is 128 + n if signal n ended the process. */
	code: number | undefined;
	/** The signal that ended the process, if any. */
	signal: SignalName | undefined;
	readonly exited = new WaitQueue();
	readonly group: ProcGroup | undefined;
	/** The CPU budget, which only user programs have. A shell replaces it for each command line. */
	budget: Budget | undefined;
	/**
	 * Called before a signal is thrown into the process. Return true to handle the signal without interrupting the
	 * process.
	 */
	intercept: ((signal: SignalName) => boolean) | undefined;
	private readonly stack: CallStack;
	private exitListeners: ((code: number) => void)[] = [];
	/** The timer that resumes the process, or its timeout while it is parked. */
	private timer: Timer | undefined;
	private parkedOn: WaitQueue | undefined;
	/** The trace cause to restore on wake-up, if the process is waiting for a response. */
	private ownCause: number | undefined;
	/** The result of the pending system call, which is passed to the generator when it resumes. */
	private syscallResult: unknown;
	private running = false;
	private pending: Signal[] = [];
	/** True if the process received SIGKILL while it was executing. */
	private isKilled = false;
	/** Set while the process is blocked by `stall`. `result` holds its deferred system call or exit code. */
	private stalled: { isOver: () => boolean; result?: IteratorResult<Call, number> } | undefined;
	private pauseMs = -1;
	private pauses = 0;
	private steps = 0;

	constructor(
		readonly scope: Scope,
		body: Process<number>,
		options: SpawnOptions
	) {
		this.name = options.name;
		this.stack = new CallStack(body);
		this.group = options.group;
		this.group?.members.add(this);
		const inherited = !options.budget && running?.scope === scope ? running.budget : undefined;
		this.budget = options.budget ?? inherited;
		if (inherited) {
			inherited.processes.add(this);
			this.exitListeners.push(() => inherited.processes.delete(this));
		}
		if (options.onExit) this.exitListeners.push(options.onExit);
	}

	get isOver(): boolean {
		return this.code !== undefined;
	}

	/** @internal Schedules the first step. Called once by `Scope.spawn`. */
	start(): void {
		this.sleepFor(0, undefined);
	}

	/** @internal Charges steps to the budget. Returns true if the process should pause. */
	spend(steps: number): boolean {
		if (this.pauseMs !== this.scope.kernel.now) {
			this.pauseMs = this.scope.kernel.now;
			this.pauses = this.steps = 0;
		}
		if (this.isKilled || this.stalled) return true;
		if (!this.budget) return false;
		this.budget.take(steps);
		this.steps += steps;
		return this.steps >= STEPS_PER_MS || this.budget.isSpent;
	}

	/** Adds an exit listener, and returns a function that removes it. */
	onExit(listener: (code: number) => void): () => void {
		if (this.code !== undefined) listener(this.code);
		else this.exitListeners.push(listener);
		return () => {
			const index = this.exitListeners.indexOf(listener);
			if (index >= 0) this.exitListeners.splice(index, 1);
		};
	}

	/** Sends a signal to the process, interrupting any wait. SIGKILL can't be caught. */
	kill(signal: SignalName): void {
		if (this.isOver) return;
		if (signal === 'SIGKILL') {
			if (this.running) this.isKilled = true;
			else this.finish(this.close(137));
			return;
		}
		if (this.intercept?.(signal)) return;
		this.pending.push(new Signal(signal));
		if (!this.running && (this.timer ?? this.parkedOn)) {
			this.stopWaiting();
			this.sleepFor(0, undefined);
		}
	}

	/** Ends the process as if it had received the signal without having a handler. */
	terminate(signal: SignalName): void {
		if (this.running) return this.kill(signal);
		if (this.isOver) return;
		const code = this.close(128 + SIGNAL_NUMBER[signal]);
		this.signal = signal;
		this.finish(code);
	}

	/**
	 * Blocks the process at its next system call or exit, until `isOver` returns true or a signal arrives. This lets
	 * synchronous code simulate a hang.
	 */
	stall(isOver: () => boolean): void {
		this.stalled ??= { isOver };
	}

	/** Kills the process because its scope has ended. Its `finally` blocks run, but can't wait. */
	destroy(): void {
		if (this.isOver) return;
		if (this.running) {
			this.pending.push(new Signal('SIGKILL'));
			return;
		}
		this.finish(this.close(137));
	}

	private close(code: number): number {
		this.signal = 'SIGKILL';
		try {
			this.stack.resume('return', code);
			// Return a second time, to abort a `finally` block that tried to wait.
			this.stack.resume('return', code);
		} catch (error) {
			if (!(error instanceof Signal)) throw error;
		}
		return code;
	}

	private sleepFor(ms: number, value: unknown): void {
		this.syscallResult = value;
		this.timer = this.scope.after(ms, this.takeTurn);
	}

	private readonly takeTurn = (): void => {
		this.timer = undefined;
		this.run(this.syscallResult);
	};

	/**
	 * Runs the process until it waits or exits.
	 * @param wasSuspended true when resuming after a lazy module has loaded. Pending signals then wait for the next
	 * system call, so that loading doesn't affect the outcome.
	 */
	private run(value: unknown, wasSuspended = false): void {
		if (this.isOver) return;
		this.running = true;
		const outer = running;
		running = this;
		try {
			for (;;) {
				const signal = wasSuspended || this.pending.length === 0 ? undefined : this.pending.shift();
				wasSuspended = false;
				if (signal?.signal === 'SIGKILL') {
					this.running = false;
					this.finish(this.close(137));
					return;
				}
				const result = this.resume(signal, value);
				if (this.isKilled) {
					this.running = false;
					this.finish(this.close(137));
					return;
				}
				if (this.stalled && !this.stalled.isOver()) {
					this.stalled.result = result;
					this.sleepFor(STALL_POLL_MS, undefined);
					break;
				}
				this.stalled = undefined;
				if (result.done) {
					this.finish(result.value);
					return;
				}
				value = undefined;
				const syscall = result.value;
				if (syscall.call === 'self') {
					value = this;
				} else if (syscall.call === 'pause') {
					if (!this.spend(1) && ++this.pauses < PAUSES_PER_MS) continue;
					const ms = this.budget?.waitMs() ?? 0;
					this.sleepFor(this.pending.length > 0 ? 1 : Math.max(1, ms), undefined);
					break;
				} else if (syscall.call === 'await') {
					this.scope.kernel.suspend(syscall.module, () => this.run(undefined, true));
					break;
				} else if (this.pending.length > 0) {
					continue;
				} else if (syscall.call === 'sleep') {
					this.sleepFor(syscall.ms, undefined);
					break;
				} else {
					this.wait(syscall.on, syscall.timeoutMs, syscall.isAnswer);
					break;
				}
			}
		} catch (error) {
			if (error instanceof Signal) {
				this.signal = error.signal;
				this.finish(128 + SIGNAL_NUMBER[error.signal]);
			} else if (this.scope.supervisor?.isExpectedError(error)) {
				this.finish(1);
			} else {
				this.finish(70);
				if (error instanceof InvariantError) throw error;
				throw new InvariantError(`process ${this.name}: ${describe(error)}`, { cause: error });
			}
		} finally {
			this.running = false;
			running = outer;
		}
	}

	private resume(signal: Signal | undefined, value: unknown): IteratorResult<Call, number> {
		const held = this.stalled?.result;
		if (!signal) return held ?? this.stack.resume('next', value);
		this.stalled = undefined;
		if (held?.done) throw signal;
		return this.stack.resume('throw', signal);
	}

	private wait(on: WaitQueue, timeoutMs: number | undefined, isAnswer: boolean): void {
		this.ownCause = isAnswer ? this.scope.kernel.trace.cause : undefined;
		this.parkedOn = on;
		on.enter(this.wake);
		if (timeoutMs !== undefined) this.timer = this.scope.after(timeoutMs, this.wake);
	}

	private readonly wake = (notified = false): void => {
		if (!this.parkedOn) return;
		this.stopWaiting();
		const { trace } = this.scope.kernel;
		const { cause } = trace;
		trace.cause = this.ownCause ?? cause;
		this.sleepFor(0, notified);
		trace.cause = cause;
	};

	private stopWaiting(): void {
		this.parkedOn?.leave(this.wake);
		this.timer?.cancel();
		this.parkedOn = this.timer = undefined;
	}

	private finish(code: number): void {
		if (this.isOver) return;
		this.code = code;
		this.stopWaiting();
		this.group?.members.delete(this);
		this.scope.forget(this);
		const listeners = this.exitListeners;
		this.exitListeners = [];
		for (const listener of listeners) listener(code);
		this.exited.notifyAll();
	}
}

function describe(error: unknown): string {
	return error instanceof Error ? `${error.name}: ${error.message}\n${error.stack ?? ''}` : String(error);
}

/** Returns a process that runs `work`, passes the result to the callback, and exits with 0. */
export function* andThen<R>(work: () => Process<R>, onResult: (result: R) => void): Process {
	onResult(yield* work());
	return 0;
}

/** Waits for a process to exit, and returns its exit code. */
export function* waitFor(proc: Proc): Process<number> {
	while (proc.code === undefined) yield parkSyscall(proc.exited);
	return proc.code;
}

/** The simulation's equivalent of a promise: a callback settles it, and processes wait for it. */
export class Deferred<T> {
	private readonly queue = new WaitQueue();
	private outcome: { value: T } | { error: unknown } | undefined;

	get isSettled(): boolean {
		return this.outcome !== undefined;
	}

	resolve(value: T): void {
		this.settle({ value });
	}

	/** Settles with an error, which `wait` throws. */
	reject(error: unknown): void {
		this.settle({ error });
	}

	private settle(outcome: { value: T } | { error: unknown }): void {
		if (this.outcome) return;
		this.outcome = outcome;
		this.queue.notifyAll();
	}

	/** Waits for the value. Returns undefined if the optional timeout expires first. */
	wait(): Process<T>;
	wait(timeoutMs: number): Process<T | undefined>;
	*wait(timeoutMs?: number): Process<T | undefined> {
		if (!this.outcome) {
			const notified = yield parkSyscall(this.queue, timeoutMs, true);
			if (!notified) return undefined;
		}
		if ('error' in this.outcome!) throw this.outcome.error;
		return (this.outcome as { value: T } | undefined)?.value;
	}
}
