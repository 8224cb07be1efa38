import { hasEarlierFailures, siteName, visitReason } from '../../../core/view/text/visit-reason.ts';
import type { VisitCounts } from '../../../core/view/reducers/visitors.ts';
import type { TickRange, VisitorsStrip } from '../../../core/view/requests/visitors.ts';
import { clock } from '../../../core/view/text/common.ts';
import { count, lasting } from './phrases.ts';

export const visitors = {
	title: 'Visitors',
	name: (site: string): string => `Requests of the visitors to ${siteName(site)}`,
	count: ({ failed, total, isOfStep }: VisitCounts, hasWrongPages = false): string =>
		`${failed === 0 ? `${count(total, 'request')} succeeded` : `${failed} of ${count(total, 'request')} ${hasWrongPages ? 'got the wrong page' : 'failed'}`}${isOfStep ? ' in this step' : ''}`,
	/**
	 * Returns the status next to the traffic chart: an emphasised prefix, and the rest. The explanation line gives the
	 * reason for failures.
	 */
	status({ state, counts, forMs, ticks, isHanging, hasWrongPages }: VisitorsStrip): [string, string] {
		const numbers = visitors.count(counts, hasWrongPages);
		if (state === 'stopped')
			return ['', counts.total > 0 ? `Switched off after ${numbers}` : 'Switched off, so no requests are being sent'];
		if (state === 'early') return ['', 'Waiting for a service on this port'];
		if (state === 'waiting') return ['', 'Waiting for the first response'];
		if (hasWrongPages && (state === 'failing' || state === 'flaky')) return [numbers, ''];
		if (state === 'failing') return [`Failing for ${lasting(Math.max(1000, forMs))}: `, numbers];
		if (state === 'flaky') return ['Failing now and then: ', numbers];
		if (isHanging) return ['Requests are hanging', counts.failed > 0 ? `: ${numbers}` : ''];
		if (counts.failed > 0) return ['', `Working again after ${numbers}`];
		return ['', `All requests succeed${hasEarlierFailures(ticks) ? ', but some failed in an earlier step' : ''}`];
	},
	briefStatus({ state, counts: { failed, total }, ticks, isHanging, hasWrongPages }: VisitorsStrip): [string, string] {
		if (state === 'early') return ['', 'No service yet'];
		if (state === 'waiting') return ['', 'Waiting'];
		const numbers = `${failed} of ${total} ${hasWrongPages ? 'wrong' : 'failed'}`;
		if (state === 'failing' || state === 'flaky') return [numbers, ''];
		if (isHanging) return ['Hanging', ''];
		const served = hasEarlierFailures(ticks) ? 'All succeed again' : 'All succeed';
		return ['', failed > 0 ? `${numbers} earlier` : state === 'stopped' ? 'Switched off' : served];
	},
	reason: visitReason,
	key: 'Bars above the line are requests that succeeded, and bars below it those that failed. Grey ones are from an earlier step.',
	earlier: 'earlier steps',
	why: 'Why?',
	/** Describes a run of consecutive failed requests. */
	label: ({ from, failed, failure }: TickRange): string =>
		`${count(failed, 'request')} failed from ${clock(from, false)} on${failure ? ` because ${visitReason(failure.failure)}` : ''}`,
	sentence: (strip: VisitorsStrip): string =>
		`Visitors to ${siteName(strip.site)}. ${visitors.status(strip).join('')}.`,
	table: { caption: (site: string): string => `Visitors to ${site}`, head: ['Time', 'Served', 'Failed', 'Why'] }
};
