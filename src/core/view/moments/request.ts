// The story of a request: one moment for each connection on its path, and one for the answer.
import type { Hop } from '../../trace-events.ts';
import { pathOf } from '../ingress/port-requests.ts';
import { summarizeRequest } from '../requests/request-summary.ts';
import { withoutId } from '../text/names.ts';
import { MAX_MOMENTS, type EventOf, type Moment, type Story } from './story.ts';

export function requestStory(journey: EventOf<'journey'>): Story | undefined {
	const { outcome, address, sender } = summarizeRequest(journey);
	const [first, ...rest] = pathOf(journey);
	if (outcome === 'waiting' || !first?.to) return undefined;
	// A journey with a whole number isn't in the trace. It was put together from ingress events, which end at its time.
	const isTraced = !Number.isInteger(journey.seq);
	const end = { at: { t: journey.t, seq: isTraced ? journey.seq : Infinity }, diagram: 'ingress' } as const;
	const pending = { ...journey, count: 0, status: 0 };
	const base = isTraced ? { ...end, at: { t: journey.t, seq: Math.floor(journey.seq) }, pending } : end;
	const indexOf = (hop: Hop): number => journey.hops.indexOf(hop);
	const client = sender ?? (journey.by === 'browser' ? undefined : journey.from.name);
	const moments: Moment[] = [
		{
			...base,
			statement: { is: 'sent', client, address, machine: first.to.machine },
			hop: { index: 0, standsOut: true }
		}
	];
	for (const [i, hop] of rest.entries()) {
		const { from, to, rule, order, service, failure } = hop;
		if (!to) continue;
		const task = withoutId(to.name);
		if (rule === 'ingress' && order)
			moments.push({
				...base,
				statement: { is: 'balanced', machine: from.machine, service, task, count: order.length },
				tasks: [to.taskId],
				tag: 'picked',
				hop: { index: indexOf(rest[i - 1] ?? first), standsOut: false }
			});
		// The last moment says why a request didn't arrive.
		if (failure && !hop.isAnswered) continue;
		moments.push({
			...base,
			statement:
				rule === 'ingress'
					? { is: 'crossed', from: from.machine, to: to.machine, task }
					: { is: 'passed', from: withoutId(from.name), to: task, machine: to.machine },
			hop: { index: indexOf(hop), standsOut: true }
		});
	}
	const kept = moments.length < MAX_MOMENTS ? moments : moments.filter(({ tag }) => tag !== 'picked');
	const answer: Moment = { ...end, statement: { is: 'event', event: journey } };
	return { kind: 'request', result: undefined, moments: [...kept.slice(0, MAX_MOMENTS - 1), answer] };
}
