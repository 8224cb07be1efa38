import { isNoise } from '../../../core/sim/trace.ts';
import type { SeenEvent } from '../../../core/view/cluster.ts';

/** At this speed and above, routine events such as heartbeats aren't sent to the page. */
export const FILTER_SPEED = 10;

/**
 * Thins out routine events at high speed. Each batch keeps only each manager's last Raft timer and those before a change
 * of role, the last request per route and turn per port, and the first and last simulated visit per second. If a message's send event was
 * kept, so is its receive event, so that its animation ends.
 */
export class EventFilter {
	/** The IDs of messages that the page has seen sent, but not yet received or dropped. */
	private readonly inFlight = new Set<number>();

	/** The last visit event that was sent to the page, by site. */
	private readonly visits = new Map<string, Extract<SeenEvent, { type: 'visit' }>>();

	/** Passes all events through, while still tracking in-flight messages. Used at low speed. */
	passAll(events: SeenEvent[]): SeenEvent[] {
		for (const event of events) this.track(event);
		return events;
	}

	thin(events: readonly SeenEvent[]): SeenEvent[] {
		const last = new Map<string, SeenEvent>();
		const timers = new Map<string, SeenEvent>();
		const beforeElections: SeenEvent[] = [];
		for (const event of events) {
			if (event.type === 'raft.timer') timers.set(event.where, event);
			else if (event.type === 'raft.role') beforeElections.push(...timers.values());
			else if (event.type === 'visit') {
				const second = `${event.site} ${Math.floor(event.t / 1000)}`;
				if (!last.has(`first ${second}`)) last.set(`first ${second}`, event);
				last.set(`last ${second}`, event);
			} else if (event.type === 'journey') last.set(event.way, event);
			else if (event.type === 'life' && event.what === 'turn') last.set(`turn ${event.where} ${event.port}`, event);
		}
		const latest = new Set([...last.values(), ...timers.values(), ...beforeElections, ...this.aroundFailures(events)]);
		return events.filter((event) => {
			if (event.type === 'life') return event.what !== 'turn' || latest.has(event);
			const isSent = event.type === 'net.recv' ? this.inFlight.has(event.id) : latest.has(event) || !isNoise(event);
			if (isSent) this.track(event);
			return isSent;
		});
	}

	clear(): void {
		this.inFlight.clear();
		this.visits.clear();
	}

	/** Returns the visit events on either side of a failure or recovery, which the page needs to time an outage. */
	private aroundFailures(events: readonly SeenEvent[]): SeenEvent[] {
		const visits = new Map(this.visits);
		const found: SeenEvent[] = [];
		for (const event of events) {
			if (event.type !== 'visit') continue;
			const before = visits.get(event.site);
			if (before && (before.failure || event.failure || event.isNews)) found.push(before, event);
			visits.set(event.site, event);
		}
		return found;
	}

	private track(event: SeenEvent): void {
		if (event.type === 'visit') this.visits.set(event.site, event);
		if (event.type === 'net.send') this.inFlight.add(event.id);
		else if (event.type === 'net.recv' || event.type === 'net.drop') this.inFlight.delete(event.id);
	}
}
