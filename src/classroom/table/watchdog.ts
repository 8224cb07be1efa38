/** A worker reports this often while it replays, in real milliseconds. */
export const REPORT_EVERY_MS = 2000;
const MOST_MISSED_REPORTS = 120;

/** Notices a replay that hangs in a single step. It counts ticks instead of reading the clock, so a laptop can sleep meanwhile. */
export class Watchdog {
	private missed = 0;
	private readonly timer: ReturnType<typeof setInterval>;

	constructor(onHung: (message: string) => void) {
		this.timer = setInterval(() => {
			if (++this.missed === MOST_MISSED_REPORTS) onHung('the simulation stopped responding');
		}, REPORT_EVERY_MS);
	}

	noteProgress(): void {
		this.missed = 0;
	}

	stop(): void {
		clearInterval(this.timer);
	}
}
