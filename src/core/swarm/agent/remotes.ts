import type { Rng } from '../../sim/rng.ts';

/** Parameters of the moving average that gives each manager its weight. Source: swarmkit remotes/remotes.go. */
const OBSERVATION = 10;
const SMOOTHING = 0.7;
/** Added to every weight, so that a manager can be selected even if no weight is positive. */
const BIAS = 0.001;

/** The managers that an agent can connect to, weighted by the success of recent attempts. */
export class Remotes {
	private readonly weights = new Map<string, number>();

	constructor(private readonly rng: Rng) {}

	/** Replaces the list of managers, and records a positive observation for each of them. */
	set(machines: readonly string[]): void {
		for (const known of [...this.weights.keys()]) if (!machines.includes(known)) this.weights.delete(known);
		for (const machine of machines) this.observe(machine, true);
	}

	observe(machine: string, isGood: boolean): void {
		const weight = this.weights.get(machine) ?? 0;
		const observed = isGood ? OBSERVATION : -OBSERVATION;
		this.weights.set(machine, Math.ceil(SMOOTHING * observed + (1 - SMOOTHING) * weight));
	}

	/** Picks a manager by weighted random choice. Returns '' if there are no managers. */
	select(): string {
		const entries = [...this.weights].map(([machine, weight]) => [machine, Math.max(0, weight) + BIAS] as const);
		let total = 0;
		for (const [, weight] of entries) total += weight;
		let remaining = this.rng.between(0, total);
		for (const [machine, weight] of entries) {
			remaining -= weight;
			if (remaining < 0) return machine;
		}
		return entries.at(-1)?.[0] ?? '';
	}
}
