import type { WorldApi } from './world-api.ts';

/** The maximum real time that the simulation may spend on one virtual millisecond. */
export const MAX_STALL_MS = 30_000;
/** Caps the time counted for one slice, in case the computer slept during it. */
const MAX_SLICE_MS = 1000;

/**
 * Detects a livelock, in which the simulation keeps working but virtual time doesn't advance. The watchdog can't detect
 * this, because the worker still responds.
 */
export class StallDetector {
	private world: WorldApi | undefined;
	private position = '';
	private steps = 0;
	private spentMs = 0;

	/** Returns true if the simulation has stalled. Call this after each slice, with the slice's real duration in `ms`. */
	isStalled(world: WorldApi, ms: number): boolean {
		const { now, steps } = world.sim;
		const position = `${now} ${world.inputs.length}`;
		if (world !== this.world || position !== this.position) this.spentMs = 0;
		else if (steps > this.steps) this.spentMs += Math.min(ms, MAX_SLICE_MS);
		this.world = world;
		this.position = position;
		this.steps = steps;
		return this.spentMs > MAX_STALL_MS;
	}
}
