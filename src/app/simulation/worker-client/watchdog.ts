import type { FromWorker } from '../worker/protocol.ts';

/** Real milliseconds between two looks at the worker. */
const TICK_MS = 1000;
/** After so many seconds of silence, the worker counts as hung. */
export const PATIENCE_S = 12;
/** Making a swarm of 200 machines takes several seconds, even on a fast computer. */
const MAKING_FACTOR = 10;
/** An answer is late after so many milliseconds. A worker that runs out of memory can take the page with it soon after. */
const LATE_MS = 300;
/** After so many seconds of silence, it's no longer just a busy computer. */
const STUCK_S = 3;

export type Pulse = 'answering' | 'late' | 'stuck';

export interface Watched {
	ping(): void;
	/** Whether silence says anything now. */
	isExpected(): boolean;
	onPulse(pulse: Pulse): void;
	onHang(): void;
}

/**
 * Notices a worker that has stopped answering. It counts its own ticks and never reads a clock, so a computer that has slept or
 * a page that was busy only counts as one second. Anything that the worker says shows that it's getting on.
 */
export class Watchdog {
	pulse: Pulse = 'answering';
	private silentS = 0;
	private isMaking = false;
	private isAsked = false;
	private lateTimer: ReturnType<typeof setTimeout> | undefined;
	private ticker: ReturnType<typeof setInterval> | undefined = setInterval(() => this.tick(), TICK_MS);

	constructor(
		private readonly watched: Watched,
		private readonly patienceS = PATIENCE_S
	) {}

	hear({ type }: Pick<FromWorker, 'type'>): void {
		this.silentS = 0;
		this.isMaking = type === 'making';
		if (type === 'pong') {
			this.isAsked = false;
			clearTimeout(this.lateTimer);
			this.tell('answering');
			return;
		}
		if (this.pulse === 'stuck') this.tell('late');
		// Trouble is most likely right after an input.
		if (type === 'recorded') this.ask();
	}

	/** A resting worker can't hang, and asking it would wake it up. */
	setResting(isResting: boolean): void {
		if (isResting) this.stop();
		else this.ticker ??= setInterval(() => this.tick(), TICK_MS);
	}

	stop(): void {
		clearInterval(this.ticker);
		this.ticker = undefined;
		clearTimeout(this.lateTimer);
	}

	private ask(): void {
		if (this.isAsked) return;
		this.isAsked = true;
		this.watched.ping();
		this.lateTimer = setTimeout(() => this.pulse === 'answering' && this.tell('late'), LATE_MS);
	}

	private tick(): void {
		if (!this.isAsked) return this.ask();
		if (!this.watched.isExpected()) return;
		const silentS = ++this.silentS / (this.isMaking ? MAKING_FACTOR : 1);
		if (silentS >= this.patienceS) this.watched.onHang();
		else if (silentS >= STUCK_S) this.tell('stuck');
	}

	private tell(pulse: Pulse): void {
		if (pulse === this.pulse) return;
		this.pulse = pulse;
		this.watched.onPulse(pulse);
	}
}
