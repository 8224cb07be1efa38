import { distance, type ClusterFacts } from '../../../../core/view/compare.ts';
import { isAct, type Branch } from '../../../simulation/session/branches.svelte.ts';

/** Each moment has to be replayed in both branches, so only a branch's last few acts are tried. */
const MOST_ACTS = 4;
/** Virtual milliseconds after a branch's first act, when that has begun to show. */
const SOON_MS = [2000, 5000, 15_000];

/**
 * The moment at which two branches differ most: often, both have recovered by the time somebody compares them.
 * @param factsAt of a branch at a moment, or at its end if that came earlier
 * @returns virtual milliseconds; Infinity if they only differ at their ends
 */
export async function tellingMoment(
	pair: readonly [Branch, Branch],
	parted: number,
	factsAt: (branch: Branch, t: number) => Promise<ClusterFacts>
): Promise<number> {
	const common = Math.min(...pair.map(({ recording }) => recording.end));
	const distanceAt = async (t: number): Promise<number> =>
		distance(await factsAt(pair[0], t), await factsAt(pair[1], t));
	let best = { t: common, distance: 0 };
	for (const t of momentsToTry(pair, parted, common)) {
		const found = await distanceAt(t);
		if (found >= best.distance) best = { t, distance: found };
	}
	return best.distance === 0 && (await distanceAt(Infinity)) > 0 ? Infinity : best.t;
}

/** Ascending. What an act has led to is clearest just before the next one. */
function momentsToTry(pair: readonly Branch[], parted: number, common: number): number[] {
	const moments = pair.flatMap((branch) => {
		const acts = branch.moments.filter((moment) => isAct(moment) && moment.t >= parted && moment.t <= common);
		const [first, ...later] = acts.map(({ t }) => t);
		if (first === undefined) return [];
		return [...SOON_MS.map((ms) => first + ms), ...later.slice(-MOST_ACTS).map((t) => t - 1)];
	});
	return [...new Set([...moments.filter((t) => t > parted && t < common), common])].sort((a, b) => a - b);
}
