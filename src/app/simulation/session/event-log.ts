import type { SeenEvent } from '../../../core/view/cluster.ts';

/**
 * The event types that can appear in the explanation line automatically. Other events only appear when the user selects
 * them.
 */
const SIGNIFICANT_TYPES: ReadonlySet<SeenEvent['type']> = new Set([
	'fault',
	'net.partition',
	'net.heal',
	'net.uplink',
	'node.state',
	'node.spec',
	'service.change',
	'service.pause',
	'object.change',
	'scheduler.wait',
	'restart',
	'ingress.reply',
	'ingress.fail',
	'visitors',
	'visit',
	'engine.swarm',
	'container',
	'health',
	'volume.empty',
	'image.transfer',
	'raft.role',
	'task.state',
	'classic.manager',
	'classic.engine',
	'classic.schedule',
	'classic.agent',
	'discovery.key'
]);

export function isSignificant(event: SeenEvent): boolean {
	if (!SIGNIFICANT_TYPES.has(event.type)) return false;
	// Ignore a machine's initial 'inactive' state.
	if (event.type === 'engine.swarm')
		return event.state === 'pending' ? !event.manager : event.state !== 'inactive' || event.t > 0;
	if (event.type === 'visit') return event.isNews === true;
	// A program that is shutting down stops answering its health check, which isn't a problem.
	if (event.type === 'health') return event.status === 'unhealthy' && !event.isStopping;
	// Only report standalone containers. A task's container is already covered by the task's events.
	if (event.type === 'container') return event.taskId === '' && event.state !== 'created' && event.state !== 'removed';
	// Ignore refreshed registrations and newly discovered engines, which don't change anything.
	if (event.type === 'discovery.key') return event.op !== 'refreshed';
	if (event.type === 'classic.engine') return event.event !== 'found';
	if (event.type === 'task.state') return event.was !== event.task.state && event.task.state !== 'new';
	return true;
}

/** Returns true if an event is important enough to replace a hovered event in the explanation line. */
export function isUrgent(event: SeenEvent): boolean {
	if (event.type === 'node.state') return event.node.state === 'down';
	if (event.type === 'raft.role') return event.role === 'leader';
	return event.type === 'fault' || event.type === 'volume.empty' || (event.type === 'machine' && event.power === 'off');
}

/** A trace's events without the routine noise, sorted by sequence number for binary search. */
export class EventLog {
	constructor(
		readonly events: SeenEvent[] = [],
		/** See `ClusterView.ownSince`. */
		public ownSince = 0
	) {}

	add(event: SeenEvent): void {
		this.events.push(event);
	}

	find(seq: number): SeenEvent | undefined {
		let low = 0;
		let high = this.events.length - 1;
		while (low <= high) {
			const middle = (low + high) >> 1;
			const event = this.events[middle]!;
			if (event.seq === seq) return event;
			if (event.seq < seq) low = middle + 1;
			else high = middle - 1;
		}
		return undefined;
	}
}
