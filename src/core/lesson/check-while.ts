// A goal's `while` says at which moments the learner's programs and requests count.
import type { Snapshot } from './snapshot.ts';

/** The periods of a step in which a condition was true, in virtual seconds. */
export class Periods {
	private readonly periods: { from: number; to: number }[] = [];

	/** Records that the condition holds from `trueFrom` on: now (`clock`), at the end of a wait, or never (undefined). */
	record(clock: number, trueFrom: number | undefined): void {
		if ((this.periods.at(-1)?.from ?? 0) > clock) this.periods.pop();
		const last = this.periods.at(-1);
		if (last?.to === Infinity) {
			if (trueFrom === clock) return;
			last.to = clock;
		}
		if (trueFrom !== undefined) this.periods.push({ from: trueFrom, to: Infinity });
	}

	/** The snapshot without the programs and requests that lie outside all periods. */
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
