import type { VisitFailure, VisitTally } from '../../trace-events.ts';
import type { SeenEvent } from '../cluster.ts';

type Visit = Extract<SeenEvent, { type: 'visit' }>;

/** Statistics of the simulated visitors to one site. */
export interface VisitorsView {
	site: string;
	/** Interval between requests, or 0 if the traffic has been stopped. */
	everyMs: number;
	tally: VisitTally;
	/** True if failure reasons are hidden because the learner is still solving an incident. */
	isVeiled?: true;
	/** True while a request has been waiting for its answer for more than a second. */
	isHanging?: boolean;
	lastFailure?: { t: number; seq: number; status: number; failure: VisitFailure };
	/**
	 * The last failure as recorded in the trace, which lesson goals and scripts use. The page may show a more detailed
	 * reason.
	 */
	recordedFailure?: VisitFailure | undefined;
	/**
	 * A representative failed request for the current outage. `unlike` counts consecutive failures with a different
	 * reason.
	 */
	typicalFailure?: { visit: Visit; unlike: number } | undefined;
	/** The request counts at the start of the current lesson step. */
	beforeStep: VisitTally;
	/**
	 * The first requests, which failed because nothing had been deployed for their port yet. `tally` includes them, but
	 * the page doesn't show them.
	 */
	early?: { count: number; from: number; until: number } | undefined;
	/**
	 * Consecutive successful requests: `now` since the last failure, and `most` for the longest streak during the current
	 * outage.
	 */
	inARow: { now: number; most: number };
	/** Duration of one entry in `ticks`. */
	tickMs: number;
	/** Recent request counts per interval, oldest first. Intervals without requests are omitted. */
	ticks: Tick[];
	/** Time of the last event for this site. */
	toldAt: number;
}

/** Counts of successful and failed requests in one time interval. */
export interface Tick {
	/** Index of the interval: virtual time divided by `tickMs`. */
	n: number;
	served: number;
	failed: number;
	/** The last failed request in this interval. */
	failure?: VisitorsView['lastFailure'];
}

export const MAX_TICKS = 90;
const MIN_TICK_MS = 1000;

/** Applies a traffic event to `sites`, which is keyed by site address. */
export function reduceVisits(
	sites: Map<string, VisitorsView>,
	event: Extract<SeenEvent, { type: 'visitors' | 'visit' }>
): void {
	const { site, t, seq } = event;
	const known = sites.get(site);
	if (event.type === 'visitors' && event.everyMs > 0) {
		const { everyMs } = event;
		const tally = { served: 0, failed: 0, isFailing: false, since: t };
		sites.set(site, {
			site,
			everyMs,
			tally,
			beforeStep: tally,
			inARow: { now: 0, most: 0 },
			tickMs: Math.max(MIN_TICK_MS, everyMs),
			ticks: [],
			toldAt: t
		});
	} else if (known && event.type === 'visitors') {
		known.everyMs = 0;
		known.toldAt = t;
	} else if (known && event.type === 'visit') {
		addSkippedVisits(known, event.tally.served - known.tally.served - (event.failure ? 0 : 1), t);
		const tick = tickAt(known, t);
		known.inARow.now += event.tally.served - known.tally.served;
		if (event.failure) {
			known.inARow = { now: 0, most: known.tally.isFailing ? Math.max(known.inARow.now, known.inARow.most) : 0 };
			known.recordedFailure = event.failure;
			updateTypicalFailure(known, event);
			tick.failed++;
			tick.failure = known.lastFailure = { t, seq, status: event.status, failure: shownReason(event)! };
		} else tick.served++;
		known.tally = event.tally;
		known.toldAt = t;
	}
}

/** Returns the failure reason to display: the detailed reason if there is one, and otherwise the basic one. */
export const shownReason = ({ reason, failure }: Pick<Visit, 'reason' | 'failure'>): VisitFailure | undefined =>
	reason?.value ?? failure;

export interface VisitCounts {
	failed: number;
	total: number;
	/** True if there were requests before the current lesson step, which these counts exclude. */
	isOfStep: boolean;
}

/**
 * Counts the requests to `sites` during the current lesson step. All parts of the page use this, so that their numbers
 * agree.
 */
export function visitCounts(sites: readonly VisitorsView[]): VisitCounts {
	const counts = { failed: 0, total: 0, isOfStep: false };
	for (const { tally, beforeStep, early } of sites) {
		const { served } = beforeStep;
		const failed = Math.max(beforeStep.failed, early?.count ?? 0);
		counts.failed += tally.failed - failed;
		counts.total += tally.served + tally.failed - served - failed;
		counts.isOfStep ||= served + failed > (early?.count ?? 0);
	}
	return counts;
}

/**
 * Updates the representative failure. It only changes after several different failures, so that the explanation doesn't
 * flicker between replicas.
 */
function updateTypicalFailure(visitors: VisitorsView, visit: Visit): void {
	const typical = visitors.tally.isFailing ? visitors.typicalFailure : undefined;
	const [before, now] = [typical && shownReason(typical.visit), shownReason(visit)];
	if (typical && JSON.stringify(before) === JSON.stringify(now)) typical.unlike = 0;
	else if (!typical || ++typical.unlike > (before?.why === now?.why ? 8 : 1))
		visitors.typicalFailure = { visit, unlike: 0 };
}

/**
 * Adds successful requests whose events were skipped at high speed. Spreads them evenly over the time since the last
 * event.
 */
function addSkippedVisits(visitors: VisitorsView, count: number, until: number): void {
	const { toldAt, tickMs } = visitors;
	const apart = (until - toldAt) / (count + 1);
	const inView = Math.min(count, Math.ceil((MAX_TICKS * tickMs) / apart));
	for (let before = inView; before > 0; before--) tickAt(visitors, until - before * apart).served++;
}

function tickAt({ ticks, tickMs }: VisitorsView, t: number): Tick {
	const n = Math.floor(t / tickMs);
	if (ticks.at(-1)?.n !== n) ticks.push({ n, served: 0, failed: 0 });
	if (ticks.length > MAX_TICKS) ticks.shift();
	return ticks.at(-1)!;
}
