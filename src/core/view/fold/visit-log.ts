import type { VisitFailure } from '../../trace-events.ts';
import type { SeenEvent } from '../cluster.ts';

/**
 * How a site's visitors have fared over a long time. Of visitors who were served in a row, it only needs the first and the
 * last, which the page is also told of at high speed.
 */
export interface VisitLog {
	/** Stretches in which visitors were served, between two that failed. */
	served: { from: number; to: number }[];
	/** The latest ones. Each had been waiting for `ms`. */
	failures: { t: number; ms: number; seq: number; failure: VisitFailure }[];
	/** The last visitor was served. */
	isServing: boolean;
}

const MOST_KEPT = 2000;

export function logVisit(logs: Map<string, VisitLog>, event: Extract<SeenEvent, { type: 'visit' }>): void {
	const { site, t, ms, seq, tally, failure } = event;
	const log = logs.get(site) ?? { served: [], failures: [], isServing: false };
	logs.set(site, log);
	const isFirst = tally.served + tally.failed === 1;
	if (failure) log.failures.push({ t, ms, seq, failure: event.reason?.value ?? failure });
	else if (log.isServing && !isFirst) log.served.at(-1)!.to = t;
	else log.served.push({ from: t, to: t });
	log.isServing = !failure;
	for (const list of [log.failures, log.served]) if (list.length > MOST_KEPT) list.shift();
}
