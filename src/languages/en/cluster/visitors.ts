import { visitReason } from '../../../core/view/explain/visit-reason.ts';
import type { Stretch, VisitorsStrip } from '../../../core/view/visitors.ts';
import { clock } from '../../../core/view/words/common.ts';
import { count, lasting } from './phrases.ts';

export const visitors = {
	title: 'Visitors',
	name: (site: string): string => `Requests of the visitors to ${site}`,
	/** Beside the strip. The first part is stressed if visitors are failing. */
	status({ areComing, tally, failedInStep, recovered, forMs, lastFailure }: VisitorsStrip): [string, string] {
		const { served, failed, isFailing } = tally;
		if (!areComing)
			return ['', `Stopped after ${count(served + failed, 'request')}, ${failed === 0 ? 'none' : failed} failed`];
		if (recovered > 0) return ['', `The last ${recovered} requests succeeded`];
		if (isFailing && lastFailure)
			return [`Failing for ${lasting(Math.max(1000, forMs))}: `, visitReason(lastFailure.failure)];
		if (served === 0) return ['', 'Waiting for the first response'];
		return ['', failedInStep === 0 ? 'All requests succeed' : `Requests succeed again, after ${failedInStep} failed`];
	},
	reason: visitReason,
	why: 'Why?',
	/** Of failed requests in a row. */
	label: ({ from, failed, failure }: Stretch): string =>
		`${count(failed, 'request')} failed from ${clock(from, false)} on${failure ? ` because ${visitReason(failure.failure)}` : ''}`,
	sentence({ site, areComing, tally, failedInStep, recovered, forMs, lastFailure }: VisitorsStrip): string {
		const inStep = failedInStep === tally.failed ? '' : ` (${failedInStep || 'none'} of them in this step)`;
		const numbers = `${count(tally.served, 'request')} succeeded, and ${tally.failed === 0 ? 'none' : tally.failed} failed${inStep}.`;
		if (!areComing) return `Visitors have stopped coming to ${site}. ${numbers}`;
		if (tally.served + tally.failed === 0) return `Visitors have started coming to ${site}.`;
		if (!tally.isFailing || recovered > 0 || !lastFailure) return `Visitors can open ${site}. So far, ${numbers}`;
		const why = visitReason(lastFailure.failure);
		return `Requests to ${site} have been failing for ${lasting(Math.max(1000, forMs))}, the last one because ${why}. So far, ${numbers}`;
	},
	table: { caption: (site: string): string => `Visitors to ${site}`, head: ['Time', 'Served', 'Failed', 'Why'] }
};
