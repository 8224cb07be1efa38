import type { Rng } from '../sim/rng.ts';

/** Virtual milliseconds, drawn uniformly from [low, high). */
export type TimeRange = readonly [low: number, high: number];

/**
 * Durations of engine operations, based on measurements of Docker 20.10.24 on an idle machine:
 * - service create to running task, without a pull: 546 ms
 * - stop: 240 ms, start: 350 ms, exec: 120 ms
 * - kill to the `die` event: 30 to 120 ms
 * - `die` to the `stop` event: about 100 ms
 */
export const TIMING = {
	/** Time to fetch a manifest from a registry. */
	manifest: [20, 45],
	create: [20, 45],
	start: [170, 260],
	/** Time from the main process's exit to the `die` event. */
	exitNotice: [20, 50],
	/** Time from the `die` event to the `disconnect` and `stop` events. */
	cleanup: [60, 120],
	remove: [60, 120],
	exec: [40, 90],
	pause: [10, 30],
	/** Time for an operation that only updates metadata. */
	record: [1, 4]
} as const satisfies Record<string, TimeRange>;

/** Returns a random duration from the range, in whole milliseconds. */
export function draw(rng: Rng, range: TimeRange): number {
	return Math.round(rng.between(range[0], range[1]));
}
