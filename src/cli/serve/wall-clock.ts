import type { World } from '../../core/world/world.ts';
import type { ClockDriver } from './node-server.ts';

/** Maximum time between clock updates, so that we soon notice a suspend or a clock change. */
const MAX_SLEEP_MS = 1000;

/** Keeps virtual time in step with real time, or makes it run faster. */
export class WallClock implements ClockDriver {
	private readonly startedAt = performance.now();
	private readonly from: number;
	private timer: NodeJS.Timeout | undefined;
	private isAdvancing = false;
	private isStopped = false;

	/** @param speed virtual milliseconds per real millisecond */
	constructor(
		private readonly world: World,
		private readonly speed = 1
	) {
		this.from = world.sim.now;
	}

	enter(callback: () => void): void {
		if (this.isAdvancing) return callback();
		this.catchUp();
		this.world.sim.trace.cause = 0;
		callback();
		this.catchUp();
	}

	/** Advances the simulation to the current real time, and sets a timer for its next event. */
	catchUp(): void {
		// Connections that close after `stop` still call `enter`, which mustn't set the timer again.
		if (this.isStopped) return;
		const { sim } = this.world;
		this.isAdvancing = true;
		try {
			sim.runUntil(this.from + Math.floor(this.sinceStart()));
		} finally {
			this.isAdvancing = false;
		}
		clearTimeout(this.timer);
		const wait = ((sim.nextAt() ?? Infinity) - this.from - this.sinceStart()) / this.speed;
		this.timer = setTimeout(() => this.catchUp(), Math.min(Math.max(wait, 1), MAX_SLEEP_MS));
	}

	/** Returns the elapsed real time, scaled to virtual milliseconds. */
	private sinceStart(): number {
		return (performance.now() - this.startedAt) * this.speed;
	}

	stop(): void {
		this.isStopped = true;
		clearTimeout(this.timer);
	}
}
