import { LIMITS } from './limits.ts';
import type { Proc } from '../process.ts';

/**
 * Steps added back to a budget per virtual millisecond, so that a loop that sleeps between iterations doesn't run out.
 */
const REFILL_PER_MS = 0.5;
/** The largest possible overdraft, in steps. It limits a process's wait to one virtual minute. */
const MAX_DEBT = 60_000 * REFILL_PER_MS;

export interface BudgetOptions {
	/** The size of the budget. Defaults to `LIMITS.steps`. */
	steps?: number;
	/** A shared budget that is charged once this budget is empty. */
	shared?: Budget;
	/** Called once, the first time that a process is throttled. */
	onSpent?: () => void;
}

/**
 * A CPU budget for a command line or container, shared with its child processes. It counts steps instead of real time,
 * so it is deterministic. One shell command costs one step.
 *
 * Once the budget is spent, the processes are throttled to its refill rate. This keeps infinite loops cheap to replay.
 */
export class Budget {
	/** The running child processes that inherited this budget. */
	readonly processes = new Set<Proc>();
	private readonly size: number;
	private readonly shared: Budget | undefined;
	private onSpent: (() => void) | undefined;
	private left: number;
	private countedUntil: number;

	constructor(
		private readonly clock: { readonly now: number },
		{ steps = LIMITS.steps, shared, onSpent }: BudgetOptions = {}
	) {
		this.size = this.left = steps;
		this.shared = shared;
		this.onSpent = onSpent;
		this.countedUntil = clock.now;
	}

	/** True if the budget is exhausted, so that its processes must wait. */
	get isSpent(): boolean {
		return this.shared ? this.left === 0 && this.shared.isSpent : this.left < 0;
	}

	take(steps: number): void {
		const { now } = this.clock;
		if (now > this.countedUntil) {
			this.left = Math.min(this.size, this.left + (now - this.countedUntil) * REFILL_PER_MS);
			this.countedUntil = now;
		}
		if (steps > this.left) this.shared?.take(steps - this.left);
		this.left = Math.max(this.shared ? 0 : -MAX_DEBT, this.left - steps);
	}

	/** Returns how long a process must wait before its next step, in virtual ms. */
	waitMs(): number {
		if (!this.isSpent) return 0;
		const { onSpent } = this;
		this.onSpent = undefined;
		onSpent?.();
		if (!this.shared) return Math.ceil(-this.left / REFILL_PER_MS);
		const ms = this.shared.waitMs();
		// Don't refill this budget during the wait. Otherwise, the total CPU use would grow with the number of busy
		// containers.
		this.countedUntil = Math.max(this.countedUntil, this.clock.now + ms);
		return ms;
	}
}
