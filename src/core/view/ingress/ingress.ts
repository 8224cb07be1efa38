import type { Hop, HopFailure, Party } from '../../trace-events.ts';
import type { ClusterView, SeenEvent } from '../cluster.ts';
import { currentRequest } from '../requests/current-request.ts';
import { blockedFromOutside } from './firewall.ts';
import type { JourneyView } from '../reducers/journeys.ts';
import { standingOf } from '../lifetime.ts';
import { NO_SUBJECT, type Subject } from '../subject.ts';
import { addressOf, burstOf, requestOf, standingRequests, type Burst } from './standing-requests.ts';
import { accessOf, gatesOf, hidesBypass, isBlocked, isLost, type FirewallGate, type MachineAccess } from './access.ts';
import { withoutId } from '../text/names.ts';
import { failureOf, isDirect, isDrawn, pathOf, portRequests } from './port-requests.ts';
import { hasLostReceiver, isOutdated } from '../requests/request-journey.ts';
import type { MachineMark, ShapeOf } from '../machine-mark.ts';
import {
	replicasView,
	type NodeRow,
	type ReplicasViewModel,
	type ServiceBand,
	type TaskMark
} from '../replicas/replicas.ts';
import { isConstraint } from '../replicas/rules.ts';
import { isWanted } from '../task-states.ts';
import { attributed } from '../attribution.ts';

/** View model of the Ingress diagram and its text alternative. Counts cover the current lesson step, or the burst. */
export interface IngressViewModel {
	subject: Subject;
	/** The machines' rows, which the diagram shares with Replicas. */
	replicas: ReplicasViewModel;
	/** The machines that the text alternative lists: swarm nodes, public servers, and any others on the selected request's path. */
	rows: MachineMark[];
	/** Interfaces and firewall state, by machine. Machines with nothing to show are omitted. */
	access: Record<string, MachineAccess>;
	/** Every port that a service publishes. */
	ports: PublishedPort[];
	/** The request that the diagram is showing. */
	flight: IngressRequest | undefined;
	/** The last command's requests, if it has sent several. */
	burst: Burst | undefined;
	/** The port that the columns are about, even if no service publishes it. */
	port: number | undefined;
	/** The names of the tasks behind that port that have no node yet. */
	pending: string[];
	/** The services behind that port whose rules decide where it's open, or keep a task waiting. */
	ruled: Pick<ServiceBand, 'name' | 'rules'>[];
	/** The names of the tasks behind that port, if it's closed on every node and all of them are still starting. */
	starting: string[];
	/**
	 * The diagram's columns: one per hop of the request, with all possible targets of that hop. Without a request, they
	 * show a port and its tasks.
	 */
	stages: IngressStage[];
	/**
	 * The links between adjacent columns that requests have taken, and still would. `from` and `to` are `Stop` keys.
	 * `failures` counts the learner's requests that failed on this link, which aren't part of `count`. `isLost` is true if
	 * the latest of those never got into the receiver's machine. `isEarlier` is true if only earlier commands used it.
	 */
	traffic: { from: string; to: string; count: number; failures: number; isLost: boolean; isEarlier: boolean }[];
	/** The requests that the user can select: one simulated visitor per site, then recent requests, newest first. */
	last: IngressRequest[];
	requests: number;
	failures: number;
}

/**
 * A published port's state on one node. 'host-elsewhere' means that it's a host-mode port with no task on this node,
 * and 'none' that it's closed. 'unknown' is for a node without a task, while a prediction is open.
 */
export type PortState = 'open' | 'host' | 'host-elsewhere' | 'none' | 'unknown';

export interface PublishedPort {
	key: string;
	port: number;
	target: number;
	service: string;
	mode: 'ingress' | 'host';
	/** The port's state on each machine, in the order of `rows`. Excludes computers outside the cluster. */
	nodes: ({ machine: string; state: PortState; tasks: TaskMark[] } & Pick<Stop, 'gate' | 'next'>)[];
}

export interface IngressRequest extends Pick<JourneyView, 'by' | 'from' | 'site' | 'status' | 'text' | 'ms' | 't'> {
	entry: JourneyView['entry'];
	/** True if the request has used the connection of the one before it. */
	isKept: boolean;
	/** True if a stranger has reached a port that's only meant for the swarm's nodes. */
	isExposed: boolean;
	/** True if a firewall has stopped the request, and the learner is to find out why. */
	isVeiled: boolean;
	key: string;
	/** The trace event used to describe this request. */
	event: SeenEvent;
	/** The request's number in the timeline, if it has one. */
	n: number | undefined;
	/** The requested address, such as 'shop.test' or 'wrk1:8080'. */
	address: string;
	/** The client program, such as 'curl', or '' if it's unknown. */
	program: string;
	/** The request's hops. Never empty. If the request failed, it failed at the last hop. */
	path: Hop[];
	failure: HopFailure | undefined;
	isWaiting: boolean;
	/** True if something on the request's path has changed since it was sent. */
	isPast: boolean;
	/** True if the node that load-balanced the request had a task of the service itself. */
	hadReplica: boolean;
	seq: number | undefined;
}

export interface IngressStage {
	kind: 'client' | 'port' | 'tasks';
	/** Name of the service or standalone container, or the requested name if it didn't resolve. */
	name: string;
	/** The destination port, or 0 if it's unknown. */
	port: number;
	/** The port's publish mode, or '' if it isn't published. */
	rule: NonNullable<Hop['rule']> | '';
	isService: boolean;
	/** The image name of a standalone container, such as 'haproxy'. */
	image?: string;
	/** The overlay network on which another service has reached these tasks. */
	network?: string;
	stops: Stop[];
}

export interface Stop {
	key: string;
	/** The machine's name, or '' if it's outside the cluster. */
	machine: string;
	name: string;
	/** True for a closed port, a removed task, or a name that didn't resolve. */
	isAbsent: boolean;
	/** Set for a port that no service publishes, or whose state would answer an open prediction. */
	doubt?: 'unpublished' | 'asked' | undefined;
	/** True if the selected request passed through this stop. */
	isChosen: boolean;
	/** For a client, the request that it has sent. */
	request?: IngressRequest;
	/** A word that a still shows in the stop's box. */
	tag?: string | undefined;
	/** Number of requests that a task has answered in the burst or else in this step. */
	count: number;
	task?: TaskMark;
	/** The ID of a task's container, once the learner has got such an ID from its service as an answer. */
	container?: string | undefined;
	gate?: FirewallGate | undefined;
	/** For a port of the routing mesh, the task that gets its next connection. */
	next?: TaskMark | undefined;
}

/** Matches the client programs that are commonly used to send requests. */
const CLIENTS = /\b(?:curl|wget|redis-cli|telnet|nc|ab)\b/;

/** The ports on which nodes talk to each other. */
const SWARM_PORTS = [2377, 4789, 7946];

const STARTING: readonly TaskMark['state'][] = ['assigned', 'accepted', 'preparing', 'ready', 'starting'];

/** What the diagram prefers, and what it holds back. */
export interface IngressFocus {
	subject?: Subject | undefined;
	isAsked?: boolean | undefined;
	hidesDiagnosis?: boolean | undefined;
}

export const requestKey = (seq: number): string => `request ${seq}`;

export const isOpen = (state: PortState): boolean => state === 'open' || state === 'host';

/**
 * Builds the view model of the Ingress diagram.
 * @param wanted key of the request or port to show; defaults to the latest request, or else the subject's port
 */
export function ingressView(
	view: ClusterView,
	shapeOf: ShapeOf,
	wanted?: string,
	{ subject = NO_SUBJECT, isAsked = false, hidesDiagnosis = false }: IngressFocus = {}
): IngressViewModel {
	const replicas = replicasView(view, shapeOf);
	const { services, nodeRows } = replicas;
	const { ways, recent, visits } = portRequests(view);
	const requests = new Map([...visits, ...recent].map((one) => [one, ingressRequestOf(one, view, hidesDiagnosis)]));
	const last = [...requests.values()];
	const published = services.flatMap(({ name, ports }) =>
		ports
			.filter(({ protocol, published: port }) => protocol === 'tcp' && port > 0)
			.map(({ published: port, target, mode }) => ({
				key: `port ${port} ${name} ${target}`,
				port,
				target,
				service: name,
				mode
			}))
	);
	const isSubject = ({ port, service }: Pick<PublishedPort, 'port' | 'service'>): boolean =>
		subject.ports.includes(port) || subject.services.includes(service);
	const isCutOff = ({ seq, hops }: JourneyView): boolean => precedesSplit(seq, hops, replicas);
	const isVisitShown = (one: JourneyView): boolean => {
		const holds = !hasLostReceiver(pathOf(one), view) && !isCutOff(one);
		const isProblem = view.visitors.get(one.site)!.everyMs > 0;
		const isAside = published.some(isSubject) && !one.hops.some(isSubject) && !failureOf(one);
		return !isAside && standingOf(one, view, view.now, { holds, isProblem }) !== 'over';
	};
	const visit = visits.find(isVisitShown);
	const standing = standingRequests(recent, view);
	const [newest] = recent;
	const isOwnFirst =
		!visit ||
		(newest?.by === 'program'
			? standingOf(newest, view, view.now) === 'fresh'
			: currentRequest(view) !== undefined && standing.length > 0);
	const usual = isOwnFirst ? standing[0] : visit;
	const wantedPort = published.find(({ key }) => key === wanted);
	const isPortWanted = wantedPort !== undefined;
	const journey = isPortWanted ? undefined : ([...requests].find(([, { key }]) => key === wanted)?.[0] ?? usual);
	const flight = journey && requests.get(journey);
	const burst = isOwnFirst && !isPortWanted && journey === usual ? burstOf(recent, view) : undefined;
	const nodes = nodesOf(nodeRows, flight, view);
	const rows = nodes.map(({ mark }) => mark);
	const machines = rows.map(({ machine }) => machine);
	const isBypassHidden = !isPortWanted && hidesBypass(view);
	const gated = isBypassHidden ? [] : machines;
	const isTried = (port: number, machine: string): boolean =>
		[...standing, ...visits].some(({ hops: [first] }) => first!.port === port && first!.to?.machine === machine);
	const gatesAt = (port: number, some: readonly string[]): Map<string, FirewallGate> =>
		new Map(
			[...gatesOf(port, some, view)].filter(
				([machine, { action }]) => (!isAsked || isTried(port, machine)) && (!hidesDiagnosis || action === 'pass')
			)
		);
	const gates = new Map(published.map(({ port }) => [port, gatesAt(port, gated)]));
	const byId = new Map(nodes.flatMap(({ tasks }) => tasks.map((task) => [task.id, task] as const)));
	const nextAt = (port: Omit<PublishedPort, 'nodes'>, machine: string): TaskMark | undefined =>
		!isAsked && stateOf(port, machine, view) === 'open'
			? byId.get(view.machine(machine).turns.get(port.port) ?? '')
			: undefined;
	const ports = published.map((port): PublishedPort => ({
		...port,
		nodes: nodes
			.filter(({ mark }) => !view.machines.get(mark.machine)?.isOutside)
			.map(({ mark: { machine }, tasks: all }) => {
				const tasks = all.filter((task) => task.service === port.service && isShown(task));
				const isUnknown = isAsked && tasks.length === 0 && !isTried(port.port, machine);
				return {
					machine,
					state: isUnknown ? 'unknown' : stateOf(port, machine, view),
					gate: gates.get(port.port)!.get(machine),
					next: nextAt(port, machine),
					tasks
				};
			})
	}));
	const idlePort =
		wantedPort?.port ??
		(burst && ports.find(({ port }) => port === newest!.hops[0]!.port)?.port) ??
		subject.ports.find((port) => ports.some((one) => one.port === port)) ??
		ports.find(({ service }) => service === subject.services[0])?.port ??
		subject.ports.find((port) => replicas.inSwarm && !SWARM_PORTS.includes(port)) ??
		(ports.find(isSubject) ?? ports.find(({ port }) => blockedFromOutside(view, port).length > 0) ?? ports[0])?.port;
	const stages = flight ? stagesOf(flight, ports, nodes, view) : idleStages(idlePort, ports, nodes, subject, view);
	const entrance = stages.find(({ kind }) => kind === 'port');
	if (entrance && (!flight || flight.from.kind === 'outside' || view.machines.get(flight.from.machine)?.isOutside)) {
		const inFront = gatesAt(entrance.port, gates.has(entrance.port) ? gated : machines);
		for (const stop of entrance.stops) stop.gate = inFront.get(stop.machine);
	}
	const beside = journey && standing.includes(journey) ? standing : journey ? [journey] : [];
	if (flight)
		addOtherSenders(
			stages,
			beside.map((one) => requests.get(one)!),
			nodes
		);
	const once = (one: JourneyView): JourneyView => ({ ...one, count: Math.min(1, one.count) });
	const since = journey?.by === 'visitor' ? 0 : (burst?.since ?? journey?.seq ?? 0);
	if (!journey || isDrawn(journey))
		countAnswers(stages, burst ? recent.filter(({ seq }) => seq >= burst.since).map(once) : ways);
	addPrintedIds(stages, recent);
	for (const [i, { stops }] of stages.entries()) for (const stop of stops) stop.key = `${i} ${stop.key}`;
	const visitPaths = ways
		.filter((way) => way.site === journey?.site && way.by === 'visitor' && !failureOf(way))
		.filter((way) => !precedesOutage(way, view) && !hasLostReceiver(way.hops, view) && !isCutOff(way));
	const behind = new Set(published.filter(({ port }) => port === entrance?.port).map(({ service }) => service));
	const store = view.bestStore();
	const pending = [...(store?.tasks.values() ?? [])].filter(
		(task) => task.state === 'pending' && isWanted(task) && behind.has(store!.services.get(task.serviceId)?.name ?? '')
	);
	const entrances = ports.filter(({ port }) => port === entrance?.port).flatMap((one) => one.nodes);
	const awaited = entrances.flatMap(({ tasks }) => tasks);
	const isOpening =
		!entrances.some(({ state }) => isOpen(state)) && awaited.every(({ state }) => STARTING.includes(state));
	const ruled = (isAsked ? [] : services).flatMap(({ id, name, rules }) => {
		const isWaiting = pending.some(({ serviceId }) => serviceId === id);
		const hasGap = ports.some(
			(one) =>
				one.port === entrance?.port && one.service === name && one.nodes.some(({ state }) => state === 'host-elsewhere')
		);
		const deciding = rules.filter((rule) => isWaiting || (hasGap && isConstraint(rule)));
		return deciding.length > 0 ? { name, rules: deciding } : [];
	});
	const total = (some: JourneyView[]): number => some.reduce((sum, { count }) => sum + count, 0);
	return {
		replicas,
		rows,
		subject,
		access: accessOf(rows, view, { isBypassHidden, hidesDiagnosis: hidesDiagnosis || isAsked }),
		ports,
		flight,
		burst,
		port: entrance?.port,
		pending: pending.map(({ name }) => withoutId(name)),
		ruled,
		starting: isOpening && !isAsked && !hidesDiagnosis ? awaited.map(({ name }) => name) : [],
		stages,
		traffic: trafficOf(stages, journey?.by === 'visitor' ? visitPaths : beside.map(once).reverse(), since),
		last,
		requests: total(ways),
		failures: total(ways.filter(failureOf))
	};
}

/** Returns true for a path that visitors haven't taken since their requests began to fail, so it may be broken now. */
function precedesOutage({ by, site, t }: JourneyView, view: ClusterView): boolean {
	const tally = by === 'visitor' ? view.visitors.get(site)?.tally : undefined;
	return tally !== undefined && tally.isFailing && t < tally.since;
}

/** Returns true for a path that was answered across the network's split before that began. */
function precedesSplit(seq: number, hops: readonly Hop[], { nodeRows, splitSeq = 0 }: ReplicasViewModel): boolean {
	const sideOf = ({ machine }: Party): number | undefined =>
		nodeRows.findLast(({ mark }) => mark.machine === machine)?.side;
	return (
		seq < splitSeq &&
		hops.some(({ from, to, isAnswered }) => isAnswered && to && (sideOf(from) ?? sideOf(to)) !== sideOf(to))
	);
}

const isShown = (task: TaskMark): boolean => isWanted(task) && (task.lost === '' || task.lost === 'unnoticed');

/**
 * Returns one row per machine to show. A machine that left and rejoined the swarm has two nodes, so this picks the
 * current one.
 */
function nodesOf(nodeRows: readonly NodeRow[], flight: IngressRequest | undefined, view: ClusterView): NodeRow[] {
	const touched = new Set(flight?.path.flatMap(({ from, to }) => [from.machine, to?.machine]));
	const shown = nodeRows.filter(
		({ mark }) => mark.nodeId !== '' || touched.has(mark.machine) || view.machines.get(mark.machine)?.publicAddress
	);
	return [...Map.groupBy(shown, ({ mark }) => mark.machine)].map(
		([machine, same]) => same.find(({ mark }) => mark.nodeId === view.machines.get(machine)?.nodeId) ?? same.at(-1)!
	);
}

function stateOf({ port, service, mode }: Omit<PublishedPort, 'nodes'>, name: string, view: ClusterView): PortState {
	const machine = view.machines.get(name);
	const open = !machine?.hasLostPorts && machine?.ports.find((one) => one.port === port && one.service === service);
	if (open) return open.mode === 'host' ? 'host' : 'open';
	return mode === 'host' ? 'host-elsewhere' : 'none';
}

function ingressRequestOf(whole: JourneyView, view: ClusterView, hidesDiagnosis: boolean): IngressRequest {
	const isVeiled = hidesDiagnosis && whole.hops.some(isBlocked);
	const journey = isVeiled ? { ...whole, hops: whole.hops.map(({ firewall: _, ...hop }) => hop) } : whole;
	const { by, from, site, entry, status, text, ms, t, seq, count } = journey;
	const taskOf = (id: string) => view.bestStore()?.tasks.get(id) ?? view.gone.get(id);
	// Name a global service's task after the service, because its own name ends in a long node ID.
	const named = (party: Party): Party => (taskOf(party.taskId)?.slot === 0 ? { ...party, name: party.service } : party);
	const path = pathOf(journey).map((hop) => ({ ...hop, from: named(hop.from), ...(hop.to && { to: named(hop.to) }) }));
	const isVisitor = by === 'visitor';
	const request = isVisitor ? undefined : requestOf(journey, view);
	const command = view.commands.findLast(
		({ machine, at, code, endedAt }) => machine === from.machine && at <= t - ms && (code === undefined || endedAt >= t)
	);
	const mesh = path.find(({ rule }) => rule === 'ingress');
	const failure = failureOf(journey);
	return {
		key: isVisitor ? `site ${site}` : requestKey(seq),
		event:
			(failure && !isVeiled ? view.visitors.get(site)?.typicalFailure?.visit : undefined) ??
			attributed({ cause: 0, ...journey, type: 'journey' }, view.ownSince),
		n: request?.n,
		by,
		from: named(from),
		site,
		entry,
		isKept: request?.isKept ?? false,
		isExposed: !failure && SWARM_PORTS.includes(path[0]!.port) && view.machines.get(from.machine)?.isOutside === true,
		isVeiled,
		address: entry ? site.replace(/^\w+:\/\//, '').replace(/^\d+(\/|$)/, ':$&') : addressOf(journey),
		program: CLIENTS.exec(command?.line ?? '')?.[0] ?? '',
		path,
		failure,
		isWaiting: count === 0,
		isPast: isOutdated(journey, view),
		hadReplica: mesh?.order?.some((id) => view.machineOfNode(taskOf(id)?.nodeId ?? '') === mesh.from.machine) ?? false,
		status,
		text,
		ms,
		t,
		seq: isVisitor
			? failure && view.visitors.get(site)?.lastFailure?.seq
			: request && !request.isFollowed
				? request.seqs.at(-1)
				: seq
	};
}

function stopAt(machine: string, name: string, rest: Partial<Stop>): Stop {
	return { key: `${machine} ${name}`, machine, name, isAbsent: false, isChosen: false, count: 0, ...rest };
}

function portStage(port: number, published: readonly PublishedPort[]): IngressStage {
	const stops = (published[0]?.nodes ?? []).map(({ machine, next }, i) => {
		const states = published.map(({ nodes }) => nodes[i]!.state);
		const isUnknown = !states.some(isOpen) && states.includes('unknown');
		return stopAt(machine, String(port), {
			next,
			isAbsent: !states.some(isOpen),
			...(isUnknown && { doubt: 'asked' })
		});
	});
	return { kind: 'port', name: '', port, rule: published[0]?.mode ?? '', isService: false, stops };
}

function taskStage(service: string, port: number, nodes: readonly NodeRow[], chosenId = ''): IngressStage {
	const stops = nodes.flatMap(({ mark, tasks }) =>
		tasks
			.filter((task) => task.service === service && (isShown(task) || task.id === chosenId))
			.map((task) => stopAt(mark.machine, task.name, { key: task.id, task, isChosen: task.id === chosenId }))
	);
	return { kind: 'tasks', name: service, port, rule: '', isService: service !== '', stops };
}

/** Returns one column for the tasks of several services, such as those that share a port in host mode. */
function sharedStage(
	services: readonly string[],
	port: number,
	nodes: readonly NodeRow[],
	chosenId = ''
): IngressStage {
	const names = [...new Set(services)];
	const stops = names.flatMap((name) => taskStage(name, port, nodes, chosenId).stops);
	return { ...taskStage('', port, []), name: names.join(', '), isService: true, stops };
}

function stageBehind(own: readonly PublishedPort[], nodes: readonly NodeRow[], chosenId = ''): IngressStage {
	const target = own.every((one) => one.target === own[0]!.target) ? own[0]!.target : 0;
	return sharedStage(
		own.map(({ service }) => service),
		target,
		nodes,
		chosenId
	);
}

/** Returns true if a plain container, such as one of Compose, publishes the port on the machine. */
function hasContainerOn(port: number, machine: string, view: ClusterView): boolean {
	const containers = [...(view.machines.get(machine)?.containers.values() ?? [])];
	return containers.some(({ state, ports }) => (state === 'running' || state === 'paused') && ports?.includes(port));
}

function idleStages(
	port: number | undefined,
	ports: readonly PublishedPort[],
	nodes: readonly NodeRow[],
	{ services }: Subject,
	view: ClusterView
): IngressStage[] {
	if (port === undefined) return [];
	const own = ports.filter((one) => one.port === port);
	if (own.length > 0) return [portStage(port, own), stageBehind(own, nodes)];
	const stops = nodes
		.filter(({ mark }) => !view.machines.get(mark.machine)?.isOutside)
		.map(({ mark: { machine } }) =>
			stopAt(machine, String(port), hasContainerOn(port, machine, view) ? {} : { isAbsent: true, doubt: 'unpublished' })
		);
	const rule = stops.some(({ isAbsent }) => !isAbsent) ? 'container' : '';
	return [{ ...portStage(port, []), rule, stops }, ...(services.length > 0 ? [sharedStage(services, 0, nodes)] : [])];
}

/** Returns the overlay network that two services share. */
function networkBetween({ from, service }: Hop, view: ClusterView): string | undefined {
	const store = view.bestStore();
	const [own = [], other = []] = [from.service, service].map((name) =>
		[...(store?.services.values() ?? [])].find((one) => one.name === name)?.networks?.map(({ id }) => id)
	);
	const shared = own.filter((id) => other.includes(id)).map((id) => store!.networks.get(id)?.name);
	return shared.find((name) => name !== 'ingress');
}

function stagesOf(
	flight: IngressRequest,
	ports: readonly PublishedPort[],
	nodes: readonly NodeRow[],
	view: ClusterView
): IngressStage[] {
	const { from, path, address } = flight;
	const client = stopAt(from.machine, from.name, { isChosen: true, request: flight });
	const stages = path.map((hop, i): IngressStage => {
		const { to, port, service } = hop;
		if (to?.kind === 'machine') {
			const rule = path[i + 1]?.rule;
			const stage = portStage(port, rule === 'container' ? [] : ports.filter((one) => one.port === port));
			const asked = stage.stops.find(({ machine }) => machine === to.machine);
			const isAbsent = rule ? rule !== 'container' : !hop.isAnswered;
			if (asked) Object.assign(asked, { isChosen: true, doubt: undefined }, asked.doubt && { isAbsent });
			else stage.stops.push(stopAt(to.machine, String(port), { isChosen: true, isAbsent }));
			return { ...stage, rule: stage.rule || (rule ?? '') };
		}
		const sharing = hop.rule === 'host' ? ports.filter((one) => one.port === path[i - 1]?.port) : [];
		if (sharing.length > 1) {
			const shared = stageBehind(sharing, nodes, to?.taskId);
			if (shared.stops.some(({ isChosen }) => isChosen)) return shared;
		}
		const stage = taskStage(service, port, nodes, to?.taskId);
		const name = to?.name ?? (hop.name || service);
		// Add a placeholder if the destination isn't in this column. If the service has tasks but none was reached, the
		// path just ends before them.
		if (to ? !stage.stops.some(({ isChosen }) => isChosen) : stage.stops.length === 0)
			stage.stops.push(
				stopAt((to ?? hop.from).machine, name, {
					isChosen: true,
					isAbsent: !to || service !== '',
					...(to?.taskId && { key: to.taskId })
				})
			);
		const containers = [...(view.machines.get(to?.machine ?? '')?.containers.values() ?? [])];
		const image = containers.find((one) => service === '' && one.name === name)?.image.replace(/^.*\/|[:@].*/g, '');
		const network = i === 0 && to ? networkBetween(hop, view) : undefined;
		return { ...stage, name: service || name, ...(image && { image }), ...(network && { network }) };
	});
	const end = stages.at(-1)!;
	const behind = end.kind === 'port' ? ports.filter(({ port }) => port === end.port) : [];
	return [
		{ kind: 'client', name: address, port: 0, rule: '', isService: false, stops: [client] },
		...stages,
		...(behind.length > 0 ? [stageBehind(behind, nodes)] : [])
	];
}

/**
 * Adds the clients of earlier requests. If they've tried a container's own address, it adds what they found there, because
 * the address means something else on each machine.
 */
function addOtherSenders(
	[clients, targets]: readonly IngressStage[],
	requests: readonly IngressRequest[],
	nodes: readonly NodeRow[]
): void {
	for (const request of requests) {
		const { from, path } = request;
		if (from.machine === '' || clients!.stops.some(({ machine }) => machine === from.machine)) continue;
		clients!.stops.push(stopAt(from.machine, from.name, { request }));
		if (!isDirect(path) || targets!.kind !== 'tasks') continue;
		const { to, name } = path[0]!;
		const target = stopAt((to ?? from).machine, to?.name ?? name, {
			isAbsent: !to,
			...(to?.taskId && { key: to.taskId })
		});
		const tasks = to?.service ? taskStage(to.service, 0, nodes).stops : [];
		for (const stop of [...tasks, target])
			if (!targets!.stops.some(({ key }) => key === stop.key)) targets!.stops.push(stop);
	}
}

function addPrintedIds(stages: readonly IngressStage[], requests: readonly JourneyView[]): void {
	const answers = requests.map(({ text }) => text).join();
	for (const { stops } of stages)
		if (stops.some(({ task }) => task?.container && answers.includes(task.container)))
			for (const stop of stops) if (stop.task?.container) stop.container = stop.task.container;
}

/** Returns the key of the stop at which a hop ends, without its stage. */
const stopKeyOf = ({ from, to, port, name }: Hop): string =>
	to ? to.taskId || `${to.machine} ${to.kind === 'machine' ? port : to.name}` : `${from.machine} ${name}`;

function countAnswers(stages: readonly IngressStage[], ways: readonly JourneyView[]): void {
	const counts = new Map<string, number>();
	for (const { hops, count } of ways) {
		const answered = hops.filter(({ to, isAnswered }) => to?.kind === 'container' && isAnswered);
		for (const key of new Set(answered.map(stopKeyOf))) counts.set(key, (counts.get(key) ?? 0) + count);
	}
	for (const stop of stages.flatMap(({ stops }) => stops)) stop.count = counts.get(stop.key) ?? 0;
}

/**
 * Returns the links of the requests whose whole path is in the columns.
 * @param since the sequence number from which a request belongs to the shown command
 */
function trafficOf(
	stages: readonly IngressStage[],
	ways: readonly JourneyView[],
	since: number
): IngressViewModel['traffic'] {
	const keys = new Set(stages.flatMap(({ stops }) => stops.map(({ key }) => key)));
	const links = new Map<string, IngressViewModel['traffic'][number]>();
	for (const way of ways.filter(({ count }) => count > 0)) {
		// An answered request may have gone on behind the last column, if the shown one has failed earlier.
		const path = pathOf(way).slice(0, failureOf(way) ? undefined : stages.length - 1);
		const stops = [`${way.from.machine} ${way.from.name}`, ...path.map(stopKeyOf)].map((key, i) => `${i} ${key}`);
		if (!stops.every((key) => keys.has(key))) continue;
		for (let i = 1; i < stops.length; i++) {
			const hasFailed = i === stops.length - 1 && failureOf(way) !== undefined;
			const [from, to] = [stops[i - 1]!, stops[i]!];
			const link = links.get(from + to) ?? { from, to, count: 0, failures: 0, isLost: false, isEarlier: true };
			link.isEarlier &&= way.seq < since;
			if (hasFailed) link.isLost = isLost(way.hops[way.failedAt!]!);
			link[hasFailed ? 'failures' : 'count'] += way.count;
			links.set(from + to, link);
		}
	}
	return [...links.keys()].sort().map((key) => links.get(key)!);
}
