import type { ClusterView } from '../cluster.ts';
import { MAX_TICKS, visitCounts, type Tick, type VisitCounts, type VisitorsView } from '../reducers/visitors.ts';

/**
 * The state of a site's traffic. 'flaky' means that only some requests fail, and 'recovering' that an outage seems to
 * be ending. 'early' means that nothing has been deployed for the visitors yet.
 */
type VisitorsState = 'stopped' | 'early' | 'waiting' | 'served' | 'failing' | 'flaky' | 'recovering';

/** Number of recent intervals used to decide whether an outage is total or partial. */
const RECENT_TICKS = 10;

export function visitorsState({ everyMs, tally, inARow, ticks, early }: VisitorsView): VisitorsState {
	if (everyMs === 0) return 'stopped';
	if (tally.failed > 0 && tally.failed === early?.count) return tally.served === 0 ? 'early' : 'served';
	if (!tally.isFailing) return tally.served === 0 ? 'waiting' : 'served';
	// Require a longer streak of successes than before, because short streaks also occur when just one of several
	// replicas is broken.
	if (inARow.now > Math.max(2, inARow.most)) return 'recovering';
	return inARow.most > 0 && ticks.slice(-RECENT_TICKS).some(({ served }) => served > 0) ? 'flaky' : 'failing';
}

/** Returns true if the page shows a site as failing. That ends sooner than `tally.isFailing`, which lessons read. */
export const isShownFailing = (site: VisitorsView): boolean => ['failing', 'flaky'].includes(visitorsState(site));

/** View model of the chart that shows a site's simulated requests over time. */
export interface VisitorsStrip {
	site: string;
	state: VisitorsState;
	counts: VisitCounts;
	/** Duration of the current outage or, if there's none, of the current period without failures. */
	forMs: number;
	isVeiled?: true;
	/** True while a request is neither answered nor has timed out. */
	isHanging?: true;
	/** True if the failures in the chart are all pages that loaded, but had the wrong content. */
	hasWrongPages?: true;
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
	const { site, tally, lastFailure, tickMs, toldAt, early } = visitors;
	const earlyUntil = early?.count ? early.until : -1;
	const ticks = visitors.ticks
		.map((tick) =>
			tick.failure && tick.failure.t <= earlyUntil ? { n: tick.n, served: tick.served, failed: 0 } : tick
		)
		.filter(({ served, failed }) => served + failed > 0)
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
	const counts = visitCounts([visitors]);
	const reasons = ticks.flatMap(({ failure, isBeforeStep }) => (failure && !isBeforeStep ? failure.failure.why : []));
	return {
		site,
		state: visitorsState(visitors),
		counts,
		forMs: toldAt - Math.max(tally.since, earlyUntil),
		lastFailure,
		...(visitors.isVeiled && { isVeiled: true }),
		...(visitors.isHanging && visitors.everyMs > 0 && { isHanging: true }),
		...(counts.failed > 0 &&
			reasons.length > 0 &&
			reasons.every((why) => why === 'content') && { hasWrongPages: true }),
		ticks,
		stretches: ranges
	};
}

const reasonOf = (failure: Tick['failure']): string => JSON.stringify(failure?.failure ?? '');
