import type { Sim } from './sim.ts';

/** How wrong a machine's clock is. */
export interface Clock {
	/** Negative: it's behind. */
	aheadMs: number;
}

/**
 * The simulation as a machine sees it that has a clock of its own. Everything is the same, except what `date` and time
 * stamps say: intervals are measured by a clock that nobody can set, as on a real machine.
 */
export function withClock(sim: Sim, clock: Clock): Sim {
	const local = Object.create(sim, {
		wallMs: { get: () => sim.wallMs + clock.aheadMs }
	}) as Sim;
	// Whatever changes the simulation has to change the only one there is.
	return Object.assign(local, {
		at: sim.at.bind(sim),
		atEnd: sim.atEnd.bind(sim),
		after: sim.after.bind(sim),
		standStill: sim.standStill.bind(sim),
		nextAt: sim.nextAt.bind(sim),
		step: sim.step.bind(sim),
		runUntil: sim.runUntil.bind(sim)
	});
}
