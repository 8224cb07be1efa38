import type { SeenEvent } from '../cluster.ts';
import type { EventOf } from './story.ts';

/** A trace without its routine events, sorted by sequence number. */
export interface EventSource {
	readonly events: readonly SeenEvent[];
	find(seq: number): SeenEvent | undefined;
}

/** The event types that stories are made of. */
const TYPES: ReadonlySet<SeenEvent['type']> = new Set([
	'machine',
	'net.partition',
	'net.heal',
	'net.link',
	'net.firewall',
	'raft.role',
	'raft.members',
	'engine.swarm',
	'node.state',
	'node.spec',
	'service.change',
	'service.pause',
	'task.state',
	'task.gone',
	'scheduler.assign',
	'scheduler.wait',
	'image'
]);

/** The events that one command or fault has led to, directly or indirectly. */
export class Consequences {
	private readonly byType = new Map<SeenEvent['type'], SeenEvent[]>();
	private readonly byTask = new Map<string, EventOf<'task.state'>[]>();
	private readonly reached: Set<number>;
	/** The index of the next event to read. */
	private next: number;
	/** The last event that changed a machine or the network in the same millisecond as the action. */
	effect: SeenEvent;

	constructor(
		readonly action: SeenEvent,
		readonly log: EventSource
	) {
		this.effect = action;
		this.reached = new Set([action.seq]);
		this.next = log.events.findLastIndex(({ seq }) => seq <= action.seq) + 1;
	}

	/** Reads the events that have been appended to the log since the last call. */
	catchUp(): this {
		for (const { events } = this.log; this.next < events.length; this.next++) {
			const event = events[this.next]!;
			if (!this.reached.has(event.cause)) continue;
			this.reached.add(event.seq);
			if (this.isNeeded(event)) this.add(event);
		}
		return this;
	}

	of<T extends SeenEvent['type']>(type: T): readonly EventOf<T>[] {
		return (this.byType.get(type) ?? []) as EventOf<T>[];
	}

	ofTask(id: string): readonly EventOf<'task.state'>[] {
		return this.byTask.get(id) ?? [];
	}

	/** The events with which the tasks of services were created. */
	get created(): EventOf<'task.state'>[] {
		return this.of('task.state').filter(({ was, service }) => was === 'none' && service !== '');
	}

	private isNeeded(event: SeenEvent): boolean {
		if (event.type === 'net.send') return event.kind === 'C';
		if (event.type === 'container') return event.t === this.action.t;
		// Only the log entries before the first task matter, and there are thousands of later ones.
		return event.type === 'raft.append' ? this.byTask.size === 0 : TYPES.has(event.type);
	}

	private add(event: SeenEvent): void {
		append(this.byType, event.type, event);
		if (event.type === 'task.state') append(this.byTask, event.task.id, event);
		if (event.t === this.action.t && /^(?:machine|net\.(?!send))/.test(event.type)) this.effect = event;
	}
}

function append<K, V>(lists: Map<K, V[]>, key: K, value: V): void {
	const list = lists.get(key);
	if (list) list.push(value);
	else lists.set(key, [value]);
}
