// The story of a request: one moment for each connection on its path, and one for the answer.
import type { Hop } from '../../trace-events.ts';
import { isDrawn, pathOf } from '../ingress/port-requests.ts';
import { summarizeRequest } from '../requests/request-summary.ts';
import { withoutId } from '../text/names.ts';
import { MAX_MOMENTS, unique, type EventOf, type Moment, type Story } from './story.ts';

export function requestStory(journey: EventOf<'journey'>): Story | undefined {
	const { outcome, address, sender } = summarizeRequest(journey);
	const path = pathOf(journey);
	const [first] = path;
	if (outcome === 'waiting' || !first?.to || !isDrawn(journey)) return undefined;
	// A journey with a whole number isn't in the trace. It was put together from ingress events, which end at its time.
	const isTraced = !Number.isInteger(journey.seq);
	const end = { at: { t: journey.t, seq: isTraced ? journey.seq : Infinity }, diagram: 'ingress' } as const;
	const underWay = (index: number, standsOut: boolean): Omit<Moment, 'statement'> => ({
		...end,
		...(isTraced && { at: { t: journey.t, seq: Math.floor(journey.seq) }, pending: upTo(index, journey) }),
		hop: { index, standsOut }
	});
	const client = sender ?? (journey.by === 'browser' ? undefined : journey.from.name);
	const moments: Moment[] = [
		{
			...underWay(0, true),
			statement: { is: 'sent', client, address, machine: first.to.machine },
			machines: machinesOn([first])
		}
	];
	for (const [i, hop] of path.entries()) {
		const { from, to, rule, order, service, failure } = hop;
		if (i === 0 || !to) continue;
		const task = withoutId(to.name);
		const tasks = to.taskId === '' ? [] : [to.taskId];
		if (rule === 'ingress' && order)
			moments.push({
				...underWay(i - 1, false),
				statement: { is: 'balanced', machine: from.machine, service, task, count: order.length },
				machines: [from.machine],
				tasks,
				tag: 'picked'
			});
		// The last moment says why a request didn't arrive.
		if (failure && !hop.isAnswered) continue;
		moments.push({
			...underWay(i, true),
			statement:
				rule === 'ingress'
					? { is: 'crossed', from: from.machine, to: to.machine, task }
					: { is: 'passed', from: withoutId(from.name), to: task, machine: to.machine },
			machines: machinesOn([hop]),
			tasks
		});
	}
	const kept = moments.length < MAX_MOMENTS ? moments : moments.filter(({ tag }) => tag !== 'picked');
	const answer: Moment = { ...end, statement: { is: 'event', event: journey }, machines: machinesOn(path) };
	return { kind: 'request', result: undefined, moments: [...kept.slice(0, MAX_MOMENTS - 1), answer] };
}

const machinesOn = (hops: readonly Hop[]): string[] =>
	unique(hops.flatMap(({ from, to }) => [from.machine, to?.machine ?? ''])).filter((name) => name !== '');

/** Returns a request as it was after the hop `index` of its path, when nothing was known about its outcome. */
export function upTo(index: number, journey: EventOf<'journey'>): EventOf<'journey'> {
	const hops = pathOf(journey)
		.slice(0, index + 1)
		.map((hop): Hop => ({ ...hop, status: 0, isAnswered: false }));
	for (const hop of hops) delete hop.failure;
	const pending = { ...journey, hops, count: 0, status: 0 };
	delete pending.failedAt;
	return pending;
}
