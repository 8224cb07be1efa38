// Implements a goal's `while` condition: the learner's commands and requests only count while the condition is true.
import type { Snapshot } from '../snapshot/snapshot.ts';

/** The periods of a step in which a condition was true, in virtual seconds. */
export class Periods {
	private readonly periods: { from: number; to: number }[] = [];

	/**
	 * Records the condition's state at time `clock`.
	 * @param trueFrom when the condition becomes true: `clock` if it's true now, a later time if it's waiting, or
	 * undefined if it's false
	 */
	record(clock: number, trueFrom: number | undefined): void {
		if ((this.periods.at(-1)?.from ?? 0) > clock) this.periods.pop();
		const last = this.periods.at(-1);
		if (last?.to === Infinity) {
			if (trueFrom === clock) return;
			last.to = clock;
		}
		if (trueFrom !== undefined) this.periods.push({ from: trueFrom, to: Infinity });
	}

	/** Returns a snapshot with only the programs and requests that overlap a recorded period. */
	restrict(now: Snapshot): Snapshot {
		const overlaps = (started: number, ended: number): boolean =>
			this.periods.some(({ from, to }) => (started >= from || ended > from) && started < to);
		return {
			...now,
			programs: now.programs.filter(({ started, ended }) => overlaps(started, ended)),
			requests: now.requests.filter(({ time }) => overlaps(time, time))
		};
	}
}
