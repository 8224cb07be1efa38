import type { ClusterView } from './cluster.ts';
import { MOST_TICKS, visitCounts, type Tick, type VisitCounts, type VisitorsView } from './fold/visitors.ts';

/** 'flaky': some are served between the failures. 'recovering': an outage seems to be ending. */
type VisitorsState = 'stopped' | 'waiting' | 'served' | 'failing' | 'flaky' | 'recovering';

/** So many of the last ticks decide whether an outage is total. */
const RECENT_TICKS = 10;

export function visitorsState({ everyMs, tally, inARow, ticks }: VisitorsView): VisitorsState {
	if (everyMs === 0) return 'stopped';
	if (!tally.isFailing) return tally.served === 0 ? 'waiting' : 'served';
	// With one broken replica of several, a few are always served between two failures.
	if (inARow.now > Math.max(2, inARow.most)) return 'recovering';
	return inARow.most > 0 && ticks.slice(-RECENT_TICKS).some(({ served }) => served > 0) ? 'flaky' : 'failing';
}

/** The requests of a site's visitors over time. */
export interface VisitorsStrip {
	site: string;
	state: VisitorsState;
	counts: VisitCounts;
	/** How long the outage has lasted; without one, how long nobody has failed. */
	forMs: number;
	isVeiled?: true;
	lastFailure: VisitorsView['lastFailure'];
	/** `place` is from 0 to `MOST_TICKS` - 1. All strips share one time axis, which fills from the left and then moves on. */
	ticks: (Tick & { place: number; isBeforeStep: boolean })[];
	/** Oldest first. */
	stretches: Stretch[];
}

/** Ticks in a row in which everybody was served, or in which visitors failed for the same reason. */
export interface Stretch {
	/** Places of its first and last tick. */
	first: number;
	last: number;
	/** Virtual milliseconds. */
	from: number;
	to: number;
	served: number;
	failed: number;
	/** Its first tick's. */
	failure: Tick['failure'];
}

/** The strip stays for so long after its visitors have been stopped. */
const STAYS_MS = 60_000;

export function visitorsStrips({ visitors, now, step }: ClusterView): VisitorsStrip[] {
	const sites = [...visitors.values()].filter(({ everyMs, toldAt }) => everyMs > 0 || now - toldAt < STAYS_MS);
	const placeMs = Math.min(...sites.map(({ tickMs }) => tickMs));
	const times = sites.flatMap(({ ticks, tickMs }) => ticks.map(({ n }) => n * tickMs));
	const start = Math.max(Math.min(...times), Math.max(...times) - (MOST_TICKS - 1) * placeMs);
	return sites.map((site) => stripOf(site, (t) => Math.round((t - start) / placeMs), step.at));
}

function stripOf(visitors: VisitorsView, placeOf: (t: number) => number, stepAt: number): VisitorsStrip {
	const { site, tally, lastFailure, tickMs, toldAt } = visitors;
	const ticks = visitors.ticks
		.map((tick) => ({ ...tick, place: placeOf(tick.n * tickMs), isBeforeStep: (tick.n + 1) * tickMs <= stepAt }))
		.filter(({ place }) => place >= 0);
	const stretches: Stretch[] = [];
	for (const { n, place, served, failed, failure } of ticks) {
		const stretch = stretches.at(-1);
		const end = { last: place, to: (n + 1) * tickMs };
		if (stretch && reasonOf(stretch.failure) === reasonOf(failure))
			Object.assign(stretch, end, { served: stretch.served + served, failed: stretch.failed + failed });
		else stretches.push({ ...end, first: place, from: n * tickMs, served, failed, failure });
	}
	return {
		site,
		state: visitorsState(visitors),
		counts: visitCounts([visitors]),
		forMs: toldAt - tally.since,
		lastFailure,
		...(visitors.isVeiled && { isVeiled: true }),
		ticks,
		stretches
	};
}

const reasonOf = (failure: Tick['failure']): string => JSON.stringify(failure?.failure ?? '');
