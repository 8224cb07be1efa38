import type { VisitFailure } from '../../trace-events.ts';
import type { SeenEvent } from '../cluster.ts';

/**
 * A long-term log of a site's request results. Consecutive successes are stored as one interval, because at high speed
 * the page only receives the first and the last.
 */
export interface VisitLog {
	/** Intervals in which all requests succeeded. */
	served: { from: number; to: number }[];
	/** The most recent failed requests. `ms` is how long each one took. */
	failures: { t: number; ms: number; seq: number; failure: VisitFailure }[];
	/** True if the latest request succeeded. */
	isServing: boolean;
}

const MAX_ENTRIES = 2000;

export function logVisit(logs: Map<string, VisitLog>, event: Extract<SeenEvent, { type: 'visit' }>): void {
	const { site, t, ms, seq, tally, failure } = event;
	const log = logs.get(site) ?? { served: [], failures: [], isServing: false };
	logs.set(site, log);
	const isFirst = tally.served + tally.failed === 1;
	if (failure) log.failures.push({ t, ms, seq, failure: event.reason?.value ?? failure });
	else if (log.isServing && !isFirst) log.served.at(-1)!.to = t;
	else log.served.push({ from: t, to: t });
	log.isServing = !failure;
	for (const list of [log.failures, log.served]) if (list.length > MAX_ENTRIES) list.shift();
}
