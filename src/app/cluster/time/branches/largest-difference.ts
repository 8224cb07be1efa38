import { distance, type ClusterFacts } from '../../../../core/view/compare.ts';
import { isUserAction, type Branch } from '../../../simulation/session/branches.svelte.ts';

/**
 * How many of a branch's latest actions are sampled. The number is small because each sample needs a replay of both
 * branches.
 */
const MAX_ACTIONS = 4;
/** Delays after a branch's first action at which its effects are sampled, in virtual ms. */
const SAMPLE_DELAYS_MS = [2000, 5000, 15_000];

/**
 * Finds the time at which two branches differ most. Their final states are often alike, because both clusters have
 * recovered by then.
 * @param factsAt returns a branch's state at a given time, or its final state if it ended earlier
 * @returns the virtual time in ms, or Infinity if only the final states differ
 */
export async function timeOfLargestDifference(
	pair: readonly [Branch, Branch],
	forkTime: number,
	factsAt: (branch: Branch, t: number) => Promise<ClusterFacts>
): Promise<number> {
	const common = Math.min(...pair.map(({ recording }) => recording.end));
	const distanceAt = async (t: number): Promise<number> =>
		distance(await factsAt(pair[0], t), await factsAt(pair[1], t));
	let best = { t: common, distance: 0 };
	for (const t of sampleTimes(pair, forkTime, common)) {
		const found = await distanceAt(t);
		if (found >= best.distance) best = { t, distance: found };
	}
	return best.distance === 0 && (await distanceAt(Infinity)) > 0 ? Infinity : best.t;
}

/**
 * Returns the times to sample, in ascending order. They include the time just before each action, when the previous
 * action's effects are clearest.
 */
function sampleTimes(pair: readonly Branch[], forkTime: number, common: number): number[] {
	const moments = pair.flatMap((branch) => {
		const actions = branch.moments.filter(
			(moment) => isUserAction(moment) && moment.t >= forkTime && moment.t <= common
		);
		const [first, ...later] = actions.map(({ t }) => t);
		if (first === undefined) return [];
		return [...SAMPLE_DELAYS_MS.map((ms) => first + ms), ...later.slice(-MAX_ACTIONS).map((t) => t - 1)];
	});
	return [...new Set([...moments.filter((t) => t > forkTime && t < common), common])].sort((a, b) => a - b);
}
