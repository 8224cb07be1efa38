import type { TraceEvent } from '../../trace-events.ts';
import type { SeenEvent } from '../cluster.ts';

/**
 * Event types that are worth showing in an explanation. The others, such as messages, API calls and vote counts, are
 * intermediate steps.
 */
const EXPLANATORY_TYPES: ReadonlySet<TraceEvent['type']> = new Set([
	'machine',
	'fault',
	'net.partition',
	'net.heal',
	'net.firewall',
	'net.uplink',
	'net.link',
	'net.registry',
	'machine.disk',
	'machine.clock',
	'command',
	'raft.role',
	'node.state',
	'node.spec',
	'service.change',
	'service.pause',
	'object.change',
	'task.state',
	'task.gone',
	'scheduler.assign',
	'scheduler.wait',
	'restart',
	'engine.swarm',
	'container',
	'health',
	'volume.empty',
	'image',
	'image.transfer',
	'ingress.request',
	'ingress.accept',
	'ingress.balance',
	'ingress.forward',
	'ingress.reply',
	'ingress.fail',
	'visitors',
	'visit',
	'classic.agent',
	'classic.manager',
	'classic.engine',
	'classic.schedule'
]);

export function isExplanatory(event: TraceEvent): boolean {
	if (event.type === 'task.state') return event.was !== event.task.state || event.wasDesired !== event.task.desired;
	return EXPLANATORY_TYPES.has(event.type);
}

/** Maximum number of events in a chain of causes, to keep it readable. */
const MAX_CHAIN_LENGTH = 40;

/**
 * Returns the chain from an event's root cause to its last consequence, as sequence numbers. Includes only significant
 * events and the event `seq` itself.
 * @param events the retained trace, sorted by `seq`
 */
export function causeChain(events: readonly SeenEvent[], seq: number): number[] {
	const event = findEvent(events, seq);
	if (!event) return [];
	const line = ancestors(events, event);
	// Find the latest significant event that `seq` caused, directly or indirectly.
	const reached = new Set([seq]);
	let last: SeenEvent | undefined;
	for (let i = lowerBound(events, seq) + 1; i < events.length; i++) {
		const later = events[i]!;
		if (!reached.has(later.cause)) continue;
		reached.add(later.seq);
		if (isExplanatory(later)) last = later;
	}
	const after = last ? ancestors(events, last).filter((number) => number > seq) : [];
	const [first = seq, ...rest] = [...line, ...after];
	// Always keep the root cause when truncating the chain.
	return [first, ...rest.slice(1 - MAX_CHAIN_LENGTH)];
}

function ancestors(events: readonly SeenEvent[], event: SeenEvent): number[] {
	const line = [event.seq];
	for (let next = findEvent(events, event.cause); next; next = findEvent(events, next.cause)) {
		if (isExplanatory(next)) line.push(next.seq);
	}
	return line.reverse();
}

export function findEvent(events: readonly SeenEvent[], seq: number): SeenEvent | undefined {
	const event = events[lowerBound(events, seq)];
	return event?.seq === seq ? event : undefined;
}

/** Returns the index of the first event whose sequence number is at least `seq`. */
function lowerBound(events: readonly SeenEvent[], seq: number): number {
	let low = 0;
	let high = events.length;
	while (low < high) {
		const middle = (low + high) >> 1;
		if (events[middle]!.seq < seq) low = middle + 1;
		else high = middle;
	}
	return low;
}
