import { isRoutine, type JourneyReport } from '../../trace-events.ts';
import type { SeenEvent } from '../cluster.ts';

/** With the time and the number of its event, which comes when it ends. */
export type JourneyView = JourneyReport & { t: number; seq: number };

/** The requests since the step began. */
export interface JourneysView {
	/** The last journey on each way, by its `way`, with the way's `count`. The most recent comes last. */
	ways: Map<string, JourneyView>;
	/** The last ones of commands and the browser, oldest first. Those with a `count` of 0 are still waiting. */
	recent: JourneyView[];
	/** The last connection that each container has opened by itself to each name, also in earlier steps: it may still stand. */
	links: Map<string, JourneyView>;
}

const WAYS_KEPT = 600;
const RECENT_KEPT = 20;
const LINKS_KEPT = 100;

export const noJourneys = (): JourneysView => ({ ways: new Map(), recent: [], links: new Map() });

export function foldJourney(journeys: JourneysView, event: Extract<SeenEvent, { type: 'journey' }>): void {
	const { by, from, host, url, t, ms } = event;
	if (event.count > 0) setLast(journeys.ways, event.way, event, WAYS_KEPT);
	if (by === 'program') setLast(journeys.links, `${from.machine} ${from.name} ${host}`, event, LINKS_KEPT);
	else if (!isRoutine(event)) {
		const isSame = (one: JourneyView): boolean => one.count === 0 && one.url === url && one.t - one.ms === t - ms;
		journeys.recent = [...journeys.recent.filter((one) => !isSame(one)), event].slice(-RECENT_KEPT);
	}
}

function setLast(map: Map<string, JourneyView>, key: string, journey: JourneyView, most: number): void {
	map.delete(key);
	map.set(key, journey);
	if (map.size > most) map.delete(map.keys().next().value!);
}
