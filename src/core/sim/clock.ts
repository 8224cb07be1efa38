import type { Sim } from './sim.ts';

/** The offset of a machine's clock from the simulation's wall clock. */
export interface Clock {
	/** How far the clock is ahead, in ms. Negative if it is behind. */
	aheadMs: number;
}

/**
 * Returns a view of the simulation whose wall clock is offset by `clock`. Timers aren't affected, like a real machine's
 * monotonic clock.
 */
export function withClock(sim: Sim, clock: Clock): Sim {
	const local = Object.create(sim, {
		wallMs: { get: () => sim.wallMs + clock.aheadMs }
	}) as Sim;
	// Bind the mutating methods to the original, so that they don't write their state to the view.
	return Object.assign(local, {
		at: sim.at.bind(sim),
		atEnd: sim.atEnd.bind(sim),
		after: sim.after.bind(sim),
		suspend: sim.suspend.bind(sim),
		nextAt: sim.nextAt.bind(sim),
		step: sim.step.bind(sim),
		runUntil: sim.runUntil.bind(sim)
	});
}
