import { isRoutine, type JourneyReport } from '../../trace-events.ts';
import type { CommandView, SeenEvent } from '../cluster.ts';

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
	/** The recent commands whose first request to a URL has failed. */
	attempts: Attempts[];
	/** Sequence number of the last change to a firewall in this step. */
	firewallSeq: number;
}

/** One command's requests to one URL, which began with a failure. */
export interface Attempts {
	/** Sequence number of the command. */
	command: number;
	machine: string;
	url: string;
	port: number;
	/** The services that the failed requests were meant for. */
	services: string[];
	/** The number of failures before the first answer, by path. */
	failures: Map<string, number>;
	/** Time and sequence number of the last of those failures. */
	failedAt: number;
	lastSeq: number;
	/** The number of answers, and the time at which the first of them was requested. */
	answers: number;
	answeredAt: number;
	/** When the port last answered before the command's first failure, or -1 if it hasn't in this step. */
	answeredBefore: number;
}

const MAX_PATHS = 600;
export const MAX_RECENT = 20;
const MAX_LINKS = 100;

export const noJourneys = (): JourneysView => ({
	ways: new Map(),
	recent: [],
	links: new Map(),
	attempts: [],
	firewallSeq: 0
});

export function reduceJourneys(
	journeys: JourneysView,
	event: Extract<SeenEvent, { type: 'journey' }>,
	commands: readonly CommandView[]
): void {
	const { by, from, host, url, t, ms } = event;
	if (by === 'command' && from.kind === 'machine' && event.count > 0) {
		const command = commands.findLast(({ machine, code }) => machine === from.machine && code === undefined);
		if (command) addAttempt(journeys, event, command.seq);
	}
	if (event.count > 0) setLast(journeys.ways, event.way, event, MAX_PATHS);
	if (by === 'program') setLast(journeys.links, `${from.machine} ${from.name} ${host}`, event, MAX_LINKS);
	else if (!isRoutine(event)) {
		const isSame = (one: JourneyView): boolean => one.count === 0 && one.url === url && one.t - one.ms === t - ms;
		journeys.recent = [...journeys.recent.filter((one) => !isSame(one)), event].slice(-MAX_RECENT);
	}
}

function addAttempt(journeys: JourneysView, journey: JourneyView, command: number): void {
	const { url, from, hops, way, t, ms, seq } = journey;
	let attempts = journeys.attempts.find((one) => one.command === command && one.url === url);
	if (journey.failedAt === undefined) {
		if (attempts && attempts.answers++ === 0) attempts.answeredAt = t - ms;
		return;
	}
	if (!attempts) {
		const { port } = hops[0]!;
		const answered = [...journeys.ways.values()].filter(
			(one) => one.failedAt === undefined && one.hops[0]!.port === port
		);
		const answeredBefore = answered.at(-1)?.t ?? -1;
		attempts = {
			command,
			machine: from.machine,
			url,
			port,
			services: [],
			failures: new Map(),
			failedAt: t,
			lastSeq: seq,
			answers: 0,
			answeredAt: 0,
			answeredBefore
		};
		journeys.attempts = [...journeys.attempts, attempts].slice(-MAX_RECENT);
	}
	if (attempts.answers > 0) return;
	attempts.failures.set(way, (attempts.failures.get(way) ?? 0) + 1);
	attempts.services = [...new Set([...attempts.services, ...hops.map(({ service }) => service)])];
	attempts.failedAt = t;
	attempts.lastSeq = seq;
}

function setLast(map: Map<string, JourneyView>, key: string, journey: JourneyView, max: number): void {
	map.delete(key);
	map.set(key, journey);
	if (map.size > max) map.delete(map.keys().next().value!);
}
