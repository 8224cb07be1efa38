import { HAS_DESCRIPTION } from '../../../api-description/description.ts';
import type { Problem } from '../invariants.ts';
import type { BuggySimulation } from './build.ts';
import type { SeededBug } from './bugs.ts';

/** Each bug must be found within this many seeds. */
export const MOST_SEEDS = 200;

export interface Catch {
	seed: number;
	/** How many seeds were tried. */
	tried: number;
	problem: Problem;
}

/**
 * Enables a bug and runs random clusters until one of the expected invariants is violated.
 * @param first seeds to try before 1, 2, 3 …
 */
export function hunt(simulation: BuggySimulation, bug: SeededBug, first: readonly number[] = []): Catch | undefined {
	const seeds = new Set(first);
	for (let seed = 1; seeds.size < MOST_SEEDS; seed++) seeds.add(seed);
	let tried = 0;
	for (const seed of seeds) {
		tried++;
		const { problems } = simulation.live(simulation.planOf(seed), () => simulation.switchOn(bug));
		simulation.switchOn(undefined);
		const problem = problems.find(({ invariant }) => bug.breaks.includes(invariant ?? 'no crash'));
		if (problem) return { seed, tried, problem };
	}
	return undefined;
}

/** Returns false if finding the bug needs Docker's API description, and that hasn't been downloaded. */
export const isFindable = ({ breaks }: SeededBug): boolean =>
	HAS_DESCRIPTION || breaks.some((invariant) => invariant !== 'every API response is valid');
