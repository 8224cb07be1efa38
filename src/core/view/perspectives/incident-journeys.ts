import type { Hop } from '../../trace-events.ts';
import { noJourneys, type JourneysView, type JourneyView } from '../reducers/journeys.ts';

/** Reduces requests to what an outside client can observe: the machine that it contacted, and the response. */
export function incidentJourneys({ ways, recent, firewallSeq }: JourneysView): JourneysView {
	const seen = new Map<string, JourneyView>();
	for (const journey of [...ways.values()].flatMap(fromOutside)) {
		const count = journey.count + (seen.get(journey.way)?.count ?? 0);
		seen.delete(journey.way);
		seen.set(journey.way, { ...journey, count });
	}
	return { ...noJourneys(), firewallSeq, ways: seen, recent: recent.flatMap(fromOutside) };
}

function fromOutside(journey: JourneyView): JourneyView[] {
	const { by, from, host, site, status } = journey;
	if (from.kind === 'container') return [];
	const hop: Hop = { ...journey.hops[0]! };
	delete hop.firewall;
	const hasFailed = journey.failedAt !== undefined;
	if (hasFailed) hop.failure = status >= 400 ? 'status' : status > 0 ? 'content' : 'no answer';
	const way = [by, from.name, site, host, hop.to?.name, hop.port, status, hasFailed].join(' ');
	const { isLeftToLogs: _, ...seen } = journey;
	return [{ ...seen, way, hops: [hop], ...(hasFailed && { failedAt: 0 }) }];
}
