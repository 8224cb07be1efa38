import type { ClusterView } from '../view/cluster.ts';
import type { VisitorsView } from '../view/fold/visitors.ts';
import type { Evidence } from './evidence.ts';

/** How visitors are doing. */
export interface VisitorFacts {
	/** They're coming now. */
	on: boolean;
	/** How many got the page in this step. */
	served: number;
	/** How many didn't. */
	failed: number;
	/** There's an outage. It begins with a failure, and ends when ten visitors in a row have been served. */
	failing: boolean;
	/** Virtual seconds at which the outage began. Without one, the time since which nobody has failed. */
	since: number;
	/** Seconds for which every visitor has been served; 0 if the last one wasn't. */
	streak: number;
	/** The kind of the last failure, such as `no task` or `status`; '' if there was none. */
	why: string;
}

/** All visitors together, and those of each site. @param evidence without it, everybody counts since they began to come */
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
