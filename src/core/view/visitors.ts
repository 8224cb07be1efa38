import type { VisitTally } from '../trace-events.ts';
import type { ClusterView } from './cluster.ts';
import { MOST_TICKS, type Tick, type VisitorsView } from './fold/visitors.ts';

/** The requests of a site's visitors over time. */
export interface VisitorsStrip {
	site: string;
	/** They haven't been stopped. */
	areComing: boolean;
	tally: VisitTally;
	/** How long the outage has lasted; without one, how long nobody has failed. */
	forMs: number;
	lastFailure: VisitorsView['lastFailure'];
	/** `place` is from 0 to `MOST_TICKS` - 1. The strip fills from the left, and then moves on. */
	ticks: (Tick & { place: number })[];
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

export function visitorsStrips({ visitors, now }: ClusterView): VisitorsStrip[] {
	return [...visitors.values()].filter(({ everyMs, toldAt }) => everyMs > 0 || now - toldAt < STAYS_MS).map(stripOf);
}

function stripOf({ site, everyMs, tally, lastFailure, tickMs, ticks: all, toldAt }: VisitorsView): VisitorsStrip {
	const start = Math.max(all[0]?.n ?? 0, (all.at(-1)?.n ?? 0) - MOST_TICKS + 1);
	const ticks = all.filter(({ n }) => n >= start).map((tick) => ({ ...tick, place: tick.n - start }));
	const stretches: Stretch[] = [];
	for (const { n, place, served, failed, failure } of ticks) {
		const stretch = stretches.at(-1);
		const end = { last: place, to: (n + 1) * tickMs };
		if (stretch && reasonOf(stretch.failure) === reasonOf(failure))
			Object.assign(stretch, end, { served: stretch.served + served, failed: stretch.failed + failed });
		else stretches.push({ ...end, first: place, from: n * tickMs, served, failed, failure });
	}
	return { site, areComing: everyMs > 0, tally, forMs: toldAt - tally.since, lastFailure, ticks, stretches };
}

const reasonOf = (failure: Tick['failure']): string => JSON.stringify(failure?.failure ?? '');
