import type { Sentences } from '../../../core/view/explain.ts';
import { visitReason } from '../../../core/view/explain/visit-reason.ts';

export const visitEvents: Pick<Sentences, 'visitors' | 'visit' | 'journey'> = {
	journey: ({ from, host, count, failedAt }) =>
		`a request from ${from.name} to ${host} ${count === 0 ? 'was waiting for an answer' : failedAt === undefined ? 'got through' : 'failed'}`,
	visitors: ({ site, everyMs }) => `visitors ${everyMs > 0 ? 'started' : 'stopped'} coming to ${site}`,
	visit({ site, failure, tally }) {
		if (failure) return `a visitor couldn't open ${site} because ${visitReason(failure)}`;
		return `visitors can open ${site}${tally.failed > 0 ? ' again' : ''}`;
	}
};
