import type { Hop, HopFailure } from '../../trace-events.ts';
import type { ClusterView } from '../cluster.ts';
import type { JourneyView } from '../reducers/journeys.ts';
import { runsClientFor } from '../reducers/command-effects.ts';
import type { RequestView } from '../reducers/requests.ts';
import { shownReason } from '../reducers/visitors.ts';
import { reasonOfVisit } from '../requests/request-summary.ts';
import { countedWays, pollTest } from '../requests/counted-requests.ts';
import { visitorsState } from '../requests/visitors.ts';
import { isBlocked, isStillBlocked } from './access.ts';
import { asJourney, isOutdated } from '../requests/request-journey.ts';

/** The requests sent to machines' ports, or from a machine straight to a container, during the current lesson step. */
export interface PortRequests {
	/** The latest request for each distinct path, with that path's total count. */
	ways: JourneyView[];
	/** Recent requests, newest first, excluding simulated visitors. Includes those that a command sent from a container. */
	recent: JourneyView[];
	/** One representative simulated request for each site. Failures come first. */
	visits: JourneyView[];
}

const RECENT_SHOWN = 20;
/** During an outage, a site keeps showing a failed request until this many more requests have been sent. */
const FAILURE_VISITS = 8;
/** The diagram keeps showing the same path if it was used within this many requests. */
const STEADY_VISITS = 40;

export function portRequests(view: ClusterView): PortRequests {
	const services = [...(view.bestStore()?.services.values() ?? [])];
	// Ignore requests to an earlier service that had the same name or port.
	const isCurrent = ({ service, port, failure }: Hop, t: number): boolean => {
		if (service === '' && failure !== 'closed') return true;
		const meant = services.find(({ name, ports }) =>
			service ? name === service : ports.some(({ published }) => published === port)
		);
		return meant ? (view.createdAt.get(meant.id) ?? 0) <= t : service === '';
	};
	const counts = (one: JourneyView): boolean => isDrawn(one) && one.hops.every((hop) => isCurrent(hop, one.t));
	const others = view.requests
		.filter((one) => !one.isFollowed && one.seqs[0]! > view.step.seq)
		.map((one) => asJourney(one, isRegistryProbe(one, view)));
	const isPoll = pollTest(view);
	const ways = [...countedWays(view), ...others].filter(counts);
	const isRepaired = (one: JourneyView): boolean =>
		one.seq < view.journeys.firewallSeq && one.hops.some(isBlocked) && !isStillBlocked(one, view);
	// The picture and the visitors' strip must end an outage together.
	const isOver = (one: JourneyView): boolean => {
		const site = failureOf(one) && view.visitors.get(one.site);
		return site !== undefined && ['served', 'recovering'].includes(visitorsState(site));
	};
	const sites = Map.groupBy(
		ways.filter((one) => one.by === 'visitor' && !isRepaired(one) && !isOver(one)),
		({ site }) => site
	);
	return {
		ways,
		recent: [...view.journeys.recent, ...view.journeys.links.values(), ...others]
			.filter((one) => (counts(one) || isSentInside(one, view)) && !isPoll(one))
			.sort((a, b) => b.seq - a.seq)
			.slice(0, RECENT_SHOWN),
		visits: [...view.visitors.values()]
			.filter(({ everyMs }, _, all) => everyMs > 0 || all.every((one) => one.everyMs === 0))
			.reverse()
			.flatMap(({ site, everyMs }) => (sites.has(site) ? typicalVisit(sites.get(site)!, everyMs, view) : []))
			.sort((a, b) => Number(failureOf(b) !== undefined) - Number(failureOf(a) !== undefined))
	};
}

/**
 * Returns true for an error status that Docker itself got from a registry in the swarm. Every push and pull has some,
 * because Docker tries TLS first, and asks which layers exist.
 */
function isRegistryProbe({ status, client, at, hasCause }: RequestView, { commands, machines }: ClusterView): boolean {
	if (status < 400 || !hasCause || !machines.has(client)) return false;
	return !commands.some(
		(one) => one.machine === client && !one.hasWritten && one.at <= at && (one.code === undefined || at <= one.endedAt)
	);
}

/** Returns true if a command of this step has run a client in a container, and named the request's host. */
function isSentInside(journey: JourneyView, { commands, step }: ClusterView): boolean {
	const sentAt = journey.t - journey.ms;
	return (
		journey.seq > step.seq &&
		commands.some(
			(one) => one.at <= sentAt && (one.code === undefined || sentAt <= one.endedAt) && runsClientFor(one, journey)
		)
	);
}

/** Returns true for a request that the Ingress diagram can show. */
export const isDrawn = ({ by, hops }: JourneyView): boolean =>
	by !== 'program' && (hops[0]!.to?.kind === 'machine' || isDirect(hops));

/** Returns true if a machine has dialled a container's own address instead of a port of a machine. */
export function isDirect([first]: readonly Hop[]): boolean {
	const { from, to, failure } = first!;
	return from.kind === 'machine' && (to ? to.kind === 'container' : failure === 'no route');
}

export const failureOf = ({ hops, failedAt }: JourneyView): HopFailure | undefined => hops[failedAt ?? -1]?.failure;

/**
 * Picks a representative request for a site. Load balancing changes the path every time, so this makes a stable choice
 * among paths with the same outcome.
 */
function typicalVisit(ways: readonly JourneyView[], everyMs: number, view: ClusterView): JourneyView {
	const last = ways.at(-1)!;
	const failed = ways.findLast((one) => failureOf(one) && last.t - one.t <= FAILURE_VISITS * everyMs);
	// The explanation line describes the site's typical failure, so draw a request that failed for the same reason.
	const typical = failed && view.visitors.get(last.site)?.typicalFailure?.visit;
	const told = typical && shownReason(typical);
	const isAsTold = (one: JourneyView): boolean =>
		told !== undefined &&
		failureOf(one) !== undefined &&
		JSON.stringify(reasonOfVisit(one, told)) === JSON.stringify(told);
	const model = ways.findLast((one) => isAsTold(one) && last.t - one.t <= STEADY_VISITS * everyMs) ?? failed ?? last;
	const shapeOf = (one: JourneyView): string =>
		one.hops.map(({ service, failure, rule }) => [service, failure, rule]).join();
	const alike = ways.filter(
		(one) =>
			last.t - one.t <= STEADY_VISITS * everyMs &&
			shapeOf(one) === shapeOf(model) &&
			isAsTold(one) === isAsTold(model) &&
			!isOutdated(one, view)
	);
	return alike.sort((a, b) => (a.way < b.way ? -1 : 1))[0] ?? model;
}

/** Returns the hops from the sender to the point of failure or, on success, to the last destination. */
export function pathOf({ hops, failedAt }: JourneyView): Hop[] {
	const path: Hop[] = [];
	for (let at = failedAt ?? hops.findLastIndex(({ failure }) => !failure); at > 0;) {
		const { from } = hops[at]!;
		path.unshift(hops[at]!);
		at = hops.slice(0, at).findLastIndex(({ to }) => to?.name === from.name && to.machine === from.machine);
	}
	return [hops[0]!, ...path];
}
