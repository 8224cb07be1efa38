import { isRoutine, type JourneyReport } from '../../trace-events.ts';
import type { SeenEvent } from '../cluster.ts';

/** A request's path and result, with the time and sequence number of the trace event that reported it. */
export type JourneyView = JourneyReport & { t: number; seq: number };

/** The requests sent during the current lesson step. */
export interface JourneysView {
	/**
	 * Maps each path (a request's `way`) to the latest request that took it, oldest first. That request's `count` is the
	 * number of all requests on the path.
	 */
	ways: Map<string, JourneyView>;
	/**
	 * Recent requests from commands and the browser, oldest first. A `count` of 0 means that the request is still
	 * pending.
	 */
	recent: JourneyView[];
	/**
	 * The latest connection from each container to each host. Includes earlier lesson steps, because a connection may
	 * still be open.
	 */
	links: Map<string, JourneyView>;
}

const MAX_PATHS = 600;
const MAX_RECENT = 20;
const MAX_LINKS = 100;

export const noJourneys = (): JourneysView => ({ ways: new Map(), recent: [], links: new Map() });

export function reduceJourneys(journeys: JourneysView, event: Extract<SeenEvent, { type: 'journey' }>): void {
	const { by, from, host, url, t, ms } = event;
	if (event.count > 0) setLast(journeys.ways, event.way, event, MAX_PATHS);
	if (by === 'program') setLast(journeys.links, `${from.machine} ${from.name} ${host}`, event, MAX_LINKS);
	else if (!isRoutine(event)) {
		const isSame = (one: JourneyView): boolean => one.count === 0 && one.url === url && one.t - one.ms === t - ms;
		journeys.recent = [...journeys.recent.filter((one) => !isSame(one)), event].slice(-MAX_RECENT);
	}
}

function setLast(map: Map<string, JourneyView>, key: string, journey: JourneyView, max: number): void {
	map.delete(key);
	map.set(key, journey);
	if (map.size > max) map.delete(map.keys().next().value!);
}
