import type { VisitFailure } from '../../trace-events.ts';
import type { SeenEvent } from '../cluster.ts';

/**
 * How a site's visitors have fared over a long time. It only needs the failures and the latest visit, so it's the same at high
 * speed, when the page isn't told of the others.
 */
export interface VisitLog {
	/** Stretches in which visitors were served, between two that failed. */
	served: { from: number; to: number }[];
	/** The latest ones. Each had been waiting for `ms`. */
	failures: { t: number; ms: number; seq: number; failure: VisitFailure }[];
	/** How many had been served at the last failure, and when that was. */
	count: number;
	since: number;
}

const MOST_KEPT = 2000;

export function logVisit(logs: Map<string, VisitLog>, event: Extract<SeenEvent, { type: 'visit' }>): void {
	const { site, t, ms, seq, tally, failure } = event;
	const log = logs.get(site) ?? { served: [], failures: [], count: 0, since: t };
	logs.set(site, log);
	if (tally.served + tally.failed === 1) Object.assign(log, { count: 0, since: t });
	if (tally.served > log.count) {
		const last = log.served.at(-1);
		if (last && last.to >= log.since) last.to = t;
		else if (log.served.push({ from: log.since, to: t }) > MOST_KEPT) log.served.shift();
	}
	if (!failure) return;
	log.count = tally.served;
	log.since = t;
	if (log.failures.push({ t, ms, seq, failure }) > MOST_KEPT) log.failures.shift();
}
