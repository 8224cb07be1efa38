import type { Sentences } from '../../narration/explain.ts';
import { siteName, visitReason } from '../../../core/view/text/visit-reason.ts';
import { shownReason } from '../../../core/view/reducers/visitors.ts';
import { summarizeRequest } from '../../../core/view/requests/request-summary.ts';

export const visitEvents: Pick<Sentences, 'visitors' | 'visit' | 'journey'> = {
	journey(journey) {
		const { outcome, sender, address, status, receiver, via, reason, passed } = summarizeRequest(journey);
		const { by, url } = journey;
		const kind = url === '' && status === 0 ? 'connection' : 'request';
		const request = sender
			? `the ${kind} from ${sender} to ${address}`
			: `${by === 'visitor' ? "a visitor's" : 'your'} ${kind} to ${address}`;
		const who =
			receiver?.kind === 'container' ? `${receiver.name} on ${receiver.machine}` : (receiver?.name ?? address);
		const withStatus = status >= 300 ? ` with status ${status}` : '';
		if (outcome === 'waiting') return `${request} is waiting for an answer`;
		if (outcome === 'failed') return `${request} failed${withStatus}${reason ? ` because ${visitReason(reason)}` : ''}`;
		const mesh = via ? ' through the routing mesh' : '';
		if (outcome === 'answered') return `${who} answered ${request}${withStatus || mesh}`;
		const reached = receiver?.kind === 'container' ? `reached ${who}` : 'got through';
		if (!passed) return `${request} ${reached}${mesh}`;
		const { chain, machine, port } = passed;
		const why = chain === 'DOCKER-USER' ? `no ${chain} rule on ${machine} drops` : `the firewall on ${machine} allows`;
		return `${request} ${reached} because ${why} port ${port}`;
	},
	visitors: ({ site, everyMs }) => `visitors ${everyMs > 0 ? 'started' : 'stopped'} coming to ${siteName(site)}`,
	visit(visit) {
		const [site, reason] = [siteName(visit.site), shownReason(visit)];
		if (reason?.why === 'status')
			return `${reason.who} answered a visitor's request to ${site} with status ${reason.status}`;
		if (reason) return `a visitor's request to ${site} failed because ${visitReason(reason)}`;
		return visit.tally.failed > 0 ? `the visitors' requests to ${site} succeed now` : `visitors can reach ${site}`;
	}
};
