import type { VisitFailure, VisitTally } from '../../trace-events.ts';
import type { SeenEvent } from '../cluster.ts';

type Visit = Extract<SeenEvent, { type: 'visit' }>;

/** The visitors of one site. */
export interface VisitorsView {
	site: string;
	/** 0: they've stopped coming. */
	everyMs: number;
	tally: VisitTally;
	/** In an incident: why they fail isn't told yet. */
	isVeiled?: true;
	lastFailure?: { t: number; seq: number; status: number; failure: VisitFailure };
	/** The last failure as the trace records it, for goals and scripts. */
	recordedFailure?: VisitFailure | undefined;
	/** The visit that stands for the outage, and how many have failed differently since the last one like it. */
	typicalFailure?: { visit: Visit; unlike: number } | undefined;
	/** The tally when the lesson's step began. */
	beforeStep: VisitTally;
	/** How many have been served since the last failure, and the most that were between two failures of this outage. */
	inARow: { now: number; most: number };
	/** How much time a tick stands for. */
	tickMs: number;
	/** The last `MOST_TICKS` at most, oldest first. Those without visitors are left out. */
	ticks: Tick[];
	/** When something was last told of them. */
	toldAt: number;
}

/** The visitors who were served or gave up in one stretch of time. */
export interface Tick {
	/** Virtual time divided by `tickMs`. */
	n: number;
	served: number;
	failed: number;
	/** The last one who failed. */
	failure?: VisitorsView['lastFailure'];
}

export const MOST_TICKS = 90;
const SHORTEST_TICK_MS = 1000;

/** @param sites by name */
export function foldVisit(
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
			tickMs: Math.max(SHORTEST_TICK_MS, everyMs),
			ticks: [],
			toldAt: t
		});
	} else if (known && event.type === 'visitors') {
		known.everyMs = 0;
		known.toldAt = t;
	} else if (known && event.type === 'visit') {
		addUntold(known, event.tally.served - known.tally.served - (event.failure ? 0 : 1), t);
		const tick = tickAt(known, t);
		known.inARow.now += event.tally.served - known.tally.served;
		if (event.failure) {
			known.inARow = { now: 0, most: known.tally.isFailing ? Math.max(known.inARow.now, known.inARow.most) : 0 };
			known.recordedFailure = event.failure;
			noteTypical(known, event);
			tick.failed++;
			tick.failure = known.lastFailure = { t, seq, status: event.status, failure: shownReason(event)! };
		} else tick.served++;
		known.tally = event.tally;
		known.toldAt = t;
	}
}

/** Why a visit failed, as the page tells it. */
export const shownReason = ({ reason, failure }: Pick<Visit, 'reason' | 'failure'>): VisitFailure | undefined =>
	reason?.value ?? failure;

export interface VisitCounts {
	failed: number;
	total: number;
	/** Requests from before the lesson's step are left out. */
	isOfStep: boolean;
}

/** The counts that every part of the page shows for these sites: the requests since the step began. */
export function visitCounts(sites: readonly VisitorsView[]): VisitCounts {
	const counts = { failed: 0, total: 0, isOfStep: false };
	for (const {
		tally,
		beforeStep: { served, failed }
	} of sites) {
		counts.failed += tally.failed - failed;
		counts.total += tally.served + tally.failed - served - failed;
		counts.isOfStep ||= served + failed > 0;
	}
	return counts;
}

/** Replicas fail in turns. The sentence keeps to one of them, so that there's time to read it. */
function noteTypical(visitors: VisitorsView, visit: Visit): void {
	const typical = visitors.tally.isFailing ? visitors.typicalFailure : undefined;
	const [before, now] = [typical && shownReason(typical.visit), shownReason(visit)];
	if (typical && JSON.stringify(before) === JSON.stringify(now)) typical.unlike = 0;
	else if (!typical || ++typical.unlike > (before?.why === now?.why ? 8 : 1))
		visitors.typicalFailure = { visit, unlike: 0 };
}

/** At high speed, not every visitor who's served is told. They came at even intervals since the last one who was. */
function addUntold(visitors: VisitorsView, count: number, until: number): void {
	const { toldAt, tickMs } = visitors;
	const apart = (until - toldAt) / (count + 1);
	const inView = Math.min(count, Math.ceil((MOST_TICKS * tickMs) / apart));
	for (let before = inView; before > 0; before--) tickAt(visitors, until - before * apart).served++;
}

function tickAt({ ticks, tickMs }: VisitorsView, t: number): Tick {
	const n = Math.floor(t / tickMs);
	if (ticks.at(-1)?.n !== n) ticks.push({ n, served: 0, failed: 0 });
	if (ticks.length > MOST_TICKS) ticks.shift();
	return ticks.at(-1)!;
}
