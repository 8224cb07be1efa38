/** The interval between a replay worker's progress reports, in real ms. */
export const REPORT_EVERY_MS = 2000;
const MAX_MISSED_REPORTS = 120;

/**
 * Detects a replay that has stopped reporting progress. Counts timer ticks instead of elapsed time, so that a sleeping
 * laptop doesn't trigger it.
 */
export class ReplayWatchdog {
	private missed = 0;
	private readonly timer: ReturnType<typeof setInterval>;

	constructor(onHung: (message: string) => void) {
		this.timer = setInterval(() => {
			if (++this.missed === MAX_MISSED_REPORTS) onHung('the simulation stopped responding');
		}, REPORT_EVERY_MS);
	}

	noteProgress(): void {
		this.missed = 0;
	}

	stop(): void {
		clearInterval(this.timer);
	}
}
