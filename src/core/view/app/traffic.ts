import type { Hop, HopFailure, Party } from '../../trace-events.ts';
import { emptyBox, emptyLink, OUTSIDE, shareNetwork, type AppBox, type AppLink } from './app.ts';
import { byName } from '../by-name.ts';
import type { ClusterView } from '../cluster.ts';
import type { JourneyView } from '../reducers/journeys.ts';
import { visitCounts } from '../reducers/visitors.ts';
import { countedWays } from '../requests/counted-requests.ts';
import { shortImage } from '../versions.ts';
import { isTraefik } from './wiring.ts';

export interface AppFailure {
	why: HopFailure;
	/** The hostname or address that the request was sent to. */
	name: string;
	port: number;
	machine: string;
	/** The destination's network, if the sender isn't attached to it. Otherwise ''. */
	network: string;
	/** The HTTP status on this link, or 0 if there was none. `outcome` is the status that the original client got. */
	status: number;
	outcome: number;
	/** Number of failed requests from the same source during this lesson step, on any link. */
	count: number;
	total: number;
	/** How many of the `count` failures happened on this link and for this reason. */
	share: number;
	/** The address that the simulated visitors use, or '' if it's only a port. */
	site: string;
	/** The proxy's machine, if the proxy has no route and runs on a worker. Otherwise ''. */
	worker: string;
	seq: number | undefined;
}

/** A request's path through the App diagram, as a list of links. */
export interface RequestPath {
	seq: number;
	legs: (Pick<AppLink, 'key' | 'from' | 'to'> & { isAnswered: boolean })[];
}

/** A request's hop between two boxes of the App diagram. Intermediate machines and the routing mesh are omitted. */
interface BoxHop {
	from: string;
	to: string;
	name: string;
	hop: Hop;
	failure: HopFailure | undefined;
}

/** A link counts as recovered after this many simulated requests without a failure on it. */
const RECOVERED_AFTER = 6;
const USES_NAMES = /\b(?:ping|nslookup|dig|getent|curl|wget|nc|telnet|redis-cli) /;
const IP_ADDRESS = /^[\d.]+$/;

/**
 * Adds the current lesson step's request counts to `links`. Also adds any links and standalone containers that are only
 * known from requests.
 */
export function addTraffic(view: ClusterView, boxes: Map<string, AppBox>, links: Map<string, AppLink>): RequestPath[] {
	const routes = [...links.values()].filter(({ basis }) => basis === 'label').map((link) => ({ ...link }));
	const journeys = countedWays(view)
		.filter((one) => !isOldTypo(one, view))
		.sort((a, b) => a.seq - b.seq);
	const latest = new Map(journeys.map((journey) => [sourceOf(journey), journey]));
	const linkOf = ({ from, to, name }: BoxHop, { t, site }: JourneyView): AppLink => {
		const fresh = emptyLink(from, to, name);
		const link = links.get(fresh.key) ?? fresh;
		links.set(link.key, link);
		// Don't label a link with a name from before its service changed, because the name may now resolve differently.
		const hasChanged = (key: string): boolean => t < (view.changedAt.get(boxes.get(key)?.id ?? '') ?? 0);
		const haveVisitorsLeft = (latest.get(site)?.t ?? t) - t > RECOVERED_AFTER * (view.visitors.get(site)?.everyMs ?? 0);
		const isOld =
			link.basis !== 'requests' &&
			(hasChanged(to) ||
				routes.some((route) => route.names.includes(name) && (haveVisitorsLeft || hasChanged(route.to))));
		if (name !== '' && !isOld && !link.names.some((known) => known.startsWith(name)))
			link.names = [...link.names.filter((known) => !name.startsWith(`${known}:`)), name].sort(byName);
		return link;
	};
	// Include connections from earlier lesson steps, because they may still be open.
	for (const journey of view.journeys.links.values())
		if (journey.failedAt === undefined && view.bestStore()?.tasks.get(journey.from.taskId)?.state === 'running')
			boxHopsOf(journey, view, boxes, routes)
				.filter(({ to }) => to !== '')
				.forEach((boxHop) => linkOf(boxHop, journey));

	const sources = Map.groupBy(journeys, sourceOf);
	const failuresByReason = new Map<string, number>();
	return journeys.map((journey) => {
		const taken = new Map<AppLink, BoxHop>();
		for (const boxHop of boxHopsOf(journey, view, boxes, routes)) {
			const link = linkOf(boxHop, journey);
			// Count a request once per link. Use its last attempt, unless an earlier attempt caused the request to fail.
			if (journey.failedAt === undefined || !taken.get(link)?.failure) taken.set(link, boxHop);
		}
		for (const [link, boxHop] of taken) {
			const { failure: why, hop } = boxHop;
			// A 401 response to the learner's own request isn't a failure: the site is just asking for a login.
			const asksForLogin = why === 'status' && hop.status === 401 && journey.site === '';
			link[why && !asksForLogin ? 'failed' : 'passed'] += journey.count;
			if (!why || asksForLogin) continue;
			const reason = `${sourceOf(journey)} ${link.key} ${why} ${why === 'status' ? hop.status : ''}`;
			const alike = (failuresByReason.get(reason) ?? 0) + journey.count;
			failuresByReason.set(reason, alike);
			const isFailing = isCurrent(boxHop, journey, latest.get(sourceOf(journey))!, view, boxes);
			// Don't replace a current failure with an outdated one, or a failure of the simulated visitors with a single
			// request's.
			if (link.isFailing && (!isFailing || (link.failure?.seq !== undefined && journey.site === ''))) continue;
			const ways = sources.get(sourceOf(journey))!;
			const { failed, total } = countsOf(ways, view);
			link.isFailing = isFailing;
			link.failure = {
				why,
				name: boxHop.to === '' ? boxHop.name : hop.name,
				port: hop.port,
				machine: hop.to?.machine ?? '',
				network: why === 'no route' ? foreignNetwork(hop.name, boxes.get(link.from)!, view) : '',
				status: hop.status,
				outcome: journey.status,
				count: failed,
				total,
				// If all failures have the same reason, use the overall count, so that it matches the visitors' chart.
				share: alike < failuresOn(ways) ? alike : failed,
				site: /^\d*$/.test(journey.site) ? '' : journey.site.replace(/^http:\/\//, ''),
				worker:
					why === 'no proxy route' && view.machines.get(hop.to!.machine)?.manager === false ? hop.to!.machine : '',
				seq: view.visitors.get(journey.site)?.lastFailure?.seq
			};
		}
		const legs = [...taken].map(([{ key, from, to }, { hop }]) => ({
			key,
			from,
			to,
			isAnswered: hop.isAnswered && to !== ''
		}));
		return { seq: journey.seq, legs };
	});
}

/**
 * Returns true if the request was for a nonexistent name that the learner typed, and they've since run another network
 * command.
 */
function isOldTypo({ site, host, hops, t }: JourneyView, { commands }: ClusterView): boolean {
	if (site !== '' || hops[0]!.failure !== 'unknown name') return false;
	const tries = commands.filter(({ line }) => USES_NAMES.test(line));
	const own = tries.findLast(({ at }) => at <= t);
	return own !== undefined && own !== tries.at(-1) && own.line.split(/[^\w.-]+/).includes(host);
}

function countsOf(ways: readonly JourneyView[], view: ClusterView): { failed: number; total: number } {
	const site = view.visitors.get(ways[0]!.site);
	if (site) return visitCounts([site]);
	return { failed: failuresOn(ways), total: requestsOn(ways) };
}

const requestsOn = (ways: readonly JourneyView[]): number => ways.reduce((total, { count }) => total + count, 0);
const failuresOn = (ways: readonly JourneyView[]): number =>
	requestsOn(ways.filter(({ failedAt }) => failedAt !== undefined));

/** Returns a key that groups repeated requests to the same destination. */
function sourceOf({ site, from, host, hops }: JourneyView): string {
	return site || (from.kind === 'container' ? `${from.service || from.name} ${host}` : `${host} ${hops[0]!.port}`);
}

function isCurrent(
	{ from, to, failure }: BoxHop,
	journey: JourneyView,
	latest: JourneyView,
	view: ClusterView,
	boxes: ReadonlyMap<string, AppBox>
): boolean {
	const [sender, receiver] = [boxes.get(from)!, boxes.get(to)];
	if (failure === 'no common network' && receiver && shareNetwork(sender, receiver)) return false;
	const everyMs = view.visitors.get(journey.site)?.everyMs;
	if (everyMs) return latest.t - journey.t < RECOVERED_AFTER * everyMs;
	if (failure === 'no task' && receiver && receiver.running > 0) return false;
	// Treat the failure as outdated if one of the services has changed since, because the change may have fixed it.
	const involved = receiver ? [sender, receiver] : [...boxes.values()];
	return latest === journey && involved.every(({ id }) => (view.changedAt.get(id) ?? 0) <= journey.t);
}

/**
 * Converts a request's hops to hops between diagram boxes.
 * @param routes the links that proxy labels define
 */
function boxHopsOf(
	{ hops, host }: JourneyView,
	view: ClusterView,
	boxes: Map<string, AppBox>,
	routes: readonly AppLink[]
): BoxHop[] {
	return hops.flatMap((hop, i): BoxHop[] => {
		const isToMachine = hop.to?.kind === 'machine';
		if (isToMachine && hops[i + 1]?.rule) return [];
		const first = (hop.rule && hops.slice(0, i).findLast(({ to }) => to?.kind === 'machine')) || hop;
		const from = boxOf(first.from, view, boxes);
		const meant = hop.service && `service ${hop.service}`;
		const to = isToMachine ? publisherOf(hop.port, boxes) : hop.to ? boxOf(hop.to, view, boxes) : meant;
		const failure =
			hop.failure === 'status' && hop.status === 401 && from !== OUTSIDE
				? 'refused login'
				: (hop.failure ?? first.failure);
		// Skip hops whose box doesn't exist, for example because the service has been removed.
		if (!boxes.has(from) || (to === '' ? !failure : !boxes.has(to)) || from === to) return [];
		if (to === '') return [{ from, to, name: isToMachine ? `:${hop.port}` : hop.name, hop, failure }];
		const box = boxes.get(to)!;
		if (box.kind === 'container' && hop.rule) box.ports = [...new Set([...box.ports, `${first.port}`])].sort(byName);
		const name = from === OUTSIDE ? '' : nameOf(first, host, boxes.get(from)!);
		if (failure !== 'no proxy route' && failure !== 'no server') return [{ from, to, name, hop, failure }];
		// The request reached the proxy, so show the failure on the hop after it.
		const route = routes.find((one) => one.from === to && one.names.includes(host));
		return [
			{ from, to, name, hop, failure: undefined },
			{ from: to, to: route?.to ?? '', name: host, hop: { ...hop, name: host, isAnswered: false }, failure }
		];
	});
}

/**
 * Returns the label for a hop. If Traefik connects to a task's IP address, the label is the request's host, which
 * selected the route.
 */
function nameOf({ name, port, to }: Hop, host: string, sender: AppBox): string {
	if (IP_ADDRESS.test(name) && to?.kind !== 'machine')
		return !isTraefik(sender) || IP_ADDRESS.test(host) || !host.includes('.') ? '' : host;
	return port > 0 ? `${name}:${port}` : name;
}

function boxOf({ kind, service, name, machine }: Party, view: ClusterView, boxes: Map<string, AppBox>): string {
	if (kind !== 'container') return OUTSIDE;
	if (service !== '') return `service ${service}`;
	const key = `container ${name} ${machine}`;
	if (boxes.has(key)) return key;
	const container = [...(view.machines.get(machine)?.containers.values() ?? [])].find((one) => one.name === name);
	if (container) boxes.set(key, { ...emptyBox(key, 'container', name), machine, image: shortImage(container.image) });
	return key;
}

function publisherOf(port: number, boxes: ReadonlyMap<string, AppBox>): string {
	const isIt = (label: string): boolean => label === `${port}` || label === `${port} host`;
	return [...boxes.values()].find(({ kind, ports }) => kind === 'service' && ports.some(isIt))?.key ?? '';
}

function foreignNetwork(address: string, sender: AppBox, view: ClusterView): string {
	const store = view.bestStore();
	if (!store || sender.kind !== 'service') return '';
	const found = [...store.tasks.values()]
		.flatMap(({ networks = [] }) => networks)
		.findLast((one) => one.address === address);
	const network = store.networks.get(found?.id ?? '');
	return !network || network.ingress || sender.networks.includes(network.name) ? '' : network.name;
}
