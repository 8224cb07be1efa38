import { matchExact, matchLabels, matchPrefix } from '../../api/filters.ts';
import { ChunkStream } from '../../api/chunk-stream.ts';
import type { Filters } from '../../api/wire/filters.ts';
import type { ApiStream } from '../../api/wire/http.ts';
import type { EventMessage } from '../../api/wire/system.ts';
import type { Scope } from '../../sim/scope.ts';
import type { Sim } from '../../sim/sim.ts';

/** Number of past events kept for `docker events --since`. Source: moby daemon/events, eventsLimit. */
const EVENTS_LIMIT = 256;

/** The filters that match the ID or name of an event's object. Docker doesn't check that the object has that type. */
const OBJECT_FILTERS = ['config', 'container', 'daemon', 'network', 'node', 'plugin', 'secret', 'service', 'volume'];

/** The event log behind `docker events`. It's kept in memory and lost when the daemon stops. */
export class Events {
	private readonly past: EventMessage[] = [];
	private readonly readers = new Set<(event: EventMessage) => void>();
	private lastMs = -1;
	private inThisMs = 0;

	constructor(private readonly sim: Sim) {}

	emit(
		type: EventMessage['Type'],
		action: string,
		id: string,
		attributes: Record<string, string>,
		scope: 'local' | 'swarm' = 'local'
	): void {
		const isOld = type === 'container' || type === 'image';
		const image = attributes['image'];
		const event: EventMessage = {
			...(isOld ? { status: action, id, ...(type === 'container' && image !== undefined ? { from: image } : {}) } : {}),
			Type: type,
			Action: action,
			Actor: { ID: id, Attributes: attributes },
			scope,
			time: Math.trunc(this.sim.wallMs / 1000),
			timeNano: this.nanoseconds()
		};
		this.past.push(event);
		if (this.past.length > EVENTS_LIMIT) this.past.shift();
		for (const read of [...this.readers]) read(event);
	}

	/**
	 * Streams past events from `since`, then live events up to `until`. Both are Unix times in seconds.
	 * @param scope the daemon's scope, whose end closes the stream
	 */
	stream(scope: Scope, options: { since?: number; until?: number; filters: Filters; isLean?: boolean }): ApiStream {
		const stream = new ChunkStream({ onClose: () => this.readers.delete(read) });
		const nowSeconds = this.sim.wallMs / 1000;
		const until = options.until;
		const read = (event: EventMessage): void => {
			if (!matches(event, options.filters)) return;
			const { status: _status, id: _id, from: _from, ...lean } = event;
			stream.pushJson(withSortedAttributes(options.isLean ? lean : event));
		};
		if (options.since !== undefined) {
			for (const event of this.past) {
				const at = event.timeNano / 1e9;
				if (at >= options.since && (until === undefined || at <= until)) read(event);
			}
		}
		const end = (): void => {
			this.readers.delete(read);
			stream.end();
		};
		if (until !== undefined && until <= nowSeconds) {
			stream.end();
			return stream;
		}
		this.readers.add(read);
		if (until !== undefined) scope.after((until - nowSeconds) * 1000, end);
		scope.onEnd(end);
		return stream;
	}

	/**
	 * Returns the next event's timestamp. Events in the same millisecond are spaced 1 µs apart to preserve their order.
	 */
	private nanoseconds(): number {
		const ms = this.sim.wallMs;
		this.inThisMs = ms === this.lastMs ? this.inThisMs + 1 : 0;
		this.lastMs = ms;
		return ms * 1e6 + Math.min(999, this.inThisMs) * 1000;
	}
}

/** Sorts an event's attributes by key, as Go does. We do this on read, because most events are never read. */
function withSortedAttributes(event: EventMessage): EventMessage {
	const attributes = Object.entries(event.Actor.Attributes).sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
	return { ...event, Actor: { ...event.Actor, Attributes: Object.fromEntries(attributes) } };
}

/** Unknown filters are ignored. Source: moby daemon/events/filter.go. */
function matches(event: EventMessage, filters: Filters): boolean {
	const { ID, Attributes } = event.Actor;
	const image = Attributes[event.Type === 'image' ? 'name' : 'image'] ?? '';
	const images = [ID, image].flatMap((name) => [name, name.split('@')[0]!.replace(/:[^/:]*$/, '')]);
	const action = event.Action.split(':')[0] ?? '';
	return (
		(matchExact(filters, 'event', action) || matchExact(filters, 'event', event.Action)) &&
		matchExact(filters, 'type', event.Type) &&
		matchExact(filters, 'scope', event.scope ?? 'local') &&
		matchLabels(filters, 'label', Attributes) &&
		images.some((name) => matchExact(filters, 'image', name)) &&
		OBJECT_FILTERS.every((key) => matchPrefix(filters, key, ID) || matchPrefix(filters, key, Attributes['name'] ?? ''))
	);
}
