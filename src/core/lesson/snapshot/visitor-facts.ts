import type { ClusterView } from '../../view/cluster.ts';
import type { VisitorsView } from '../../view/reducers/visitors.ts';
import type { Evidence } from './evidence.ts';

/** Statistics about simulated visitors. */
export interface VisitorFacts {
	/** True if visitors are currently sending requests. */
	on: boolean;
	/** Number of visitors served in this step. */
	served: number;
	/** Number of visitors whose request failed in this step. */
	failed: number;
	/** True during an outage. An outage begins with a failure, and ends when ten visitors in a row have been served. */
	failing: boolean;
	/** When the current outage or failure-free period began, in virtual seconds. */
	since: number;
	/** Seconds of uninterrupted successful requests, or 0 if the last request failed. */
	streak: number;
	/** The reason for the last failure, such as `no task` or `status`. Empty if nothing has failed. */
	why: string;
}

/**
 * Returns visitor statistics, in total and per site.
 * @param evidence limits the counts to the current step. If omitted, all visitors are counted.
 */
export function visitorFacts(
	view: ClusterView,
	evidence: Evidence | undefined
): VisitorFacts & { at: Record<string, VisitorFacts> } {
	const factsOf = (sites: readonly VisitorsView[]): VisitorFacts => {
		const counts = sites.map(({ site, tally }) => evidence?.visitsTo(site) ?? tally);
		const failing = sites.filter(({ everyMs, tally }) => everyMs > 0 && tally.isFailing);
		const sinces = (some: readonly VisitorsView[]): number[] => some.map(({ tally }) => tally.since / 1000);
		const [last] = sites
			.filter(({ lastFailure }) => lastFailure)
			.sort((a, b) => b.lastFailure!.seq - a.lastFailure!.seq);
		const streaks = sites
			.filter(({ everyMs }) => everyMs > 0)
			.map(({ inARow, toldAt, lastFailure, tally }) => inARow.now && toldAt - (lastFailure?.t ?? tally.since));
		return {
			on: sites.some(({ everyMs }) => everyMs > 0),
			served: counts.reduce((sum, { served }) => sum + served, 0),
			failed: counts.reduce((sum, { failed }) => sum + failed, 0),
			failing: failing.length > 0,
			since: failing.length > 0 ? Math.min(...sinces(failing)) : Math.max(0, ...sinces(sites)),
			streak: streaks.length > 0 ? Math.min(...streaks) / 1000 : 0,
			why: last?.recordedFailure?.why ?? ''
		};
	};
	const all = [...view.visitors.values()];
	return Object.assign(factsOf(all), { at: Object.fromEntries(all.map((one) => [one.site, factsOf([one])])) });
}
