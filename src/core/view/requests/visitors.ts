import type { ClusterView } from '../cluster.ts';
import { MAX_TICKS, visitCounts, type Tick, type VisitCounts, type VisitorsView } from '../reducers/visitors.ts';

/**
 * The state of a site's traffic. 'flaky' means that only some requests fail, and 'recovering' that an outage seems to
 * be ending.
 */
type VisitorsState = 'stopped' | 'waiting' | 'served' | 'failing' | 'flaky' | 'recovering';

/** Number of recent intervals used to decide whether an outage is total or partial. */
const RECENT_TICKS = 10;

export function visitorsState({ everyMs, tally, inARow, ticks }: VisitorsView): VisitorsState {
	if (everyMs === 0) return 'stopped';
	if (!tally.isFailing) return tally.served === 0 ? 'waiting' : 'served';
	// Require a longer streak of successes than before, because short streaks also occur when just one of several
	// replicas is broken.
	if (inARow.now > Math.max(2, inARow.most)) return 'recovering';
	return inARow.most > 0 && ticks.slice(-RECENT_TICKS).some(({ served }) => served > 0) ? 'flaky' : 'failing';
}

/** View model of the chart that shows a site's simulated requests over time. */
export interface VisitorsStrip {
	site: string;
	state: VisitorsState;
	counts: VisitCounts;
	/** Duration of the current outage or, if there's none, of the current period without failures. */
	forMs: number;
	isVeiled?: true;
	lastFailure: VisitorsView['lastFailure'];
	/** Request counts per interval. `place` is the zero-based position on the time axis, which all sites share. */
	ticks: (Tick & { place: number; isBeforeStep: boolean })[];
	/** Runs of intervals with the same outcome, oldest first. */
	stretches: TickRange[];
}

/** Consecutive intervals in which all requests succeeded, or in which requests failed for the same reason. */
export interface TickRange {
	/** Positions of the first and last interval on the time axis. */
	first: number;
	last: number;
	/** Start and end time, in virtual ms. */
	from: number;
	to: number;
	served: number;
	failed: number;
	/** The failure recorded in the first interval, if any. */
	failure: Tick['failure'];
}

/** How long a site's chart stays visible after its traffic has been stopped. */
const STAYS_MS = 60_000;

export function visitorsStrips({ visitors, now, step }: ClusterView): VisitorsStrip[] {
	const sites = [...visitors.values()].filter(({ everyMs, toldAt }) => everyMs > 0 || now - toldAt < STAYS_MS);
	const placeMs = Math.min(...sites.map(({ tickMs }) => tickMs));
	const times = sites.flatMap(({ ticks, tickMs }) => ticks.map(({ n }) => n * tickMs));
	const start = Math.max(Math.min(...times), Math.max(...times) - (MAX_TICKS - 1) * placeMs);
	return sites.map((site) => stripOf(site, (t) => Math.round((t - start) / placeMs), step.at));
}

function stripOf(visitors: VisitorsView, placeOf: (t: number) => number, stepAt: number): VisitorsStrip {
	const { site, tally, lastFailure, tickMs, toldAt } = visitors;
	const ticks = visitors.ticks
		.map((tick) => ({ ...tick, place: placeOf(tick.n * tickMs), isBeforeStep: (tick.n + 1) * tickMs <= stepAt }))
		.filter(({ place }) => place >= 0);
	const ranges: TickRange[] = [];
	for (const { n, place, served, failed, failure } of ticks) {
		const range = ranges.at(-1);
		const end = { last: place, to: (n + 1) * tickMs };
		if (range && reasonOf(range.failure) === reasonOf(failure))
			Object.assign(range, end, { served: range.served + served, failed: range.failed + failed });
		else ranges.push({ ...end, first: place, from: n * tickMs, served, failed, failure });
	}
	return {
		site,
		state: visitorsState(visitors),
		counts: visitCounts([visitors]),
		forMs: toldAt - tally.since,
		lastFailure,
		...(visitors.isVeiled && { isVeiled: true }),
		ticks,
		stretches: ranges
	};
}

const reasonOf = (failure: Tick['failure']): string => JSON.stringify(failure?.failure ?? '');
