import type { WorldFace } from './world-face.ts';

/** Real milliseconds of work that one virtual millisecond can take. */
export const LONGEST_STALL_MS = 30_000;
/** A slice never counts for more: the computer may have slept in the middle of it. */
const LONGEST_SLICE_MS = 1000;

/** Notices a world that keeps working without getting any further. The worker still answers then, but no input gets in. */
export class Stall {
	private world: WorldFace | undefined;
	private place = '';
	private steps = 0;
	private spentMs = 0;

	/** To be called after each slice. @param ms how long it took */
	isEndless(world: WorldFace, ms: number): boolean {
		const { now, steps } = world.sim;
		const place = `${now} ${world.inputs.length}`;
		if (world !== this.world || place !== this.place) this.spentMs = 0;
		else if (steps > this.steps) this.spentMs += Math.min(ms, LONGEST_SLICE_MS);
		this.world = world;
		this.place = place;
		this.steps = steps;
		return this.spentMs > LONGEST_STALL_MS;
	}
}
