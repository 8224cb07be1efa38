import type { FromWorker } from '../worker/protocol.ts';

/** The interval between checks of the worker. */
const TICK_MS = 1000;
/** The worker is considered hung after this many seconds without a message. */
export const HANG_TIMEOUT_S = 12;
/**
 * Multiplies the timeouts while a cluster is being created. With 200 machines, that takes several seconds even on a
 * fast computer.
 */
const CREATION_FACTOR = 10;
/**
 * The time after which an unanswered ping counts as late. It's short because a worker that runs out of memory can soon
 * crash the whole page.
 */
const LATE_MS = 300;
/** The worker is considered stuck, rather than just slow, after this many seconds without a message. */
const STUCK_S = 3;

export type WorkerHealth = 'answering' | 'late' | 'stuck';

export interface WatchdogTarget {
	ping(): void;
	/** Returns true if the worker should be able to respond now. Otherwise, the timeout is suspended. */
	isExpected(): boolean;
	onPulse(pulse: WorkerHealth): void;
	onHang(): void;
}

/**
 * Detects a worker that has stopped responding. Any message from the worker resets the timeout. Time is measured in
 * timer ticks, so that a sleeping computer or a busy page doesn't cause a false alarm.
 */
export class Watchdog {
	pulse: WorkerHealth = 'answering';
	private silentS = 0;
	private isCreating = false;
	private isPingPending = false;
	private lateTimer: ReturnType<typeof setTimeout> | undefined;
	private ticker: ReturnType<typeof setInterval> | undefined = setInterval(() => this.tick(), TICK_MS);

	constructor(
		private readonly watched: WatchdogTarget,
		private readonly timeoutS = HANG_TIMEOUT_S
	) {}

	handleMessage({ type }: Pick<FromWorker, 'type'>): void {
		this.silentS = 0;
		this.isCreating = type === 'making';
		if (type === 'pong') {
			this.isPingPending = false;
			clearTimeout(this.lateTimer);
			this.setHealth('answering');
			return;
		}
		if (this.pulse === 'stuck') this.setHealth('late');
		// Ping right after each input, because that's when a hang is most likely.
		if (type === 'recorded') this.ping();
	}

	/** Suspends the checks while the worker is idle. An idle worker can't hang, and a ping would wake it up. */
	setResting(isResting: boolean): void {
		if (isResting) this.stop();
		else this.ticker ??= setInterval(() => this.tick(), TICK_MS);
	}

	stop(): void {
		clearInterval(this.ticker);
		this.ticker = undefined;
		clearTimeout(this.lateTimer);
	}

	private ping(): void {
		if (this.isPingPending) return;
		this.isPingPending = true;
		this.watched.ping();
		this.lateTimer = setTimeout(() => this.pulse === 'answering' && this.setHealth('late'), LATE_MS);
	}

	private tick(): void {
		if (!this.isPingPending) return this.ping();
		if (!this.watched.isExpected()) return;
		const silentS = ++this.silentS / (this.isCreating ? CREATION_FACTOR : 1);
		if (silentS >= this.timeoutS) this.watched.onHang();
		else if (silentS >= STUCK_S) this.setHealth('stuck');
	}

	private setHealth(pulse: WorkerHealth): void {
		if (pulse === this.pulse) return;
		this.pulse = pulse;
		this.watched.onPulse(pulse);
	}
}
