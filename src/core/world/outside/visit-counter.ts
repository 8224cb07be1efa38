import type { VisitTally } from '../../trace-events.ts';

/**
 * Number of consecutive successes that end an outage. This makes intermittent failures from one broken replica count as
 * a single outage.
 */
const SERVED_TO_RECOVER = 10;

/** Counts a site's successful and failed visits, and detects when an outage starts and ends. */
export class VisitCounter {
	private tally: VisitTally;
	private servedInARow = 0;
	private lastFailureMs = 0;

	constructor(now: number) {
		this.tally = { served: 0, failed: 0, isFailing: false, since: now };
	}

	/**
	 * Records a visit, and returns the counters for its `visit` trace event.
	 * @param ms the duration of the visit
	 */
	add(isServed: boolean, now: number, ms: number): { isNews?: true; tally: VisitTally } {
		const before = this.tally;
		if (isServed) {
			this.servedInARow++;
			const recovers = before.isFailing && this.servedInARow >= SERVED_TO_RECOVER;
			this.tally = {
				served: before.served + 1,
				failed: before.failed,
				isFailing: before.isFailing && !recovers,
				since: recovers ? this.lastFailureMs : before.since
			};
		} else {
			this.servedInARow = 0;
			this.lastFailureMs = now;
			this.tally = {
				...before,
				failed: before.failed + 1,
				...(!before.isFailing && { isFailing: true, since: now - ms })
			};
		}
		const { tally } = this;
		const isNews = tally.isFailing !== before.isFailing || before.served + before.failed === 0;
		return isNews ? { isNews, tally } : { tally };
	}
}
