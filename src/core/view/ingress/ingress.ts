import type { Hop, HopFailure, Party } from '../../trace-events.ts';
import type { ClusterView, SeenEvent } from '../cluster.ts';
import { currentRequest, lastAction } from '../requests/current-request.ts';
import { blockedFromOutside } from './firewall.ts';
import type { JourneyView } from '../reducers/journeys.ts';
import { groupBy } from '../group-by.ts';
import { accessOf, gatesOf, hidesBypass, isLost, type FirewallGate, type MachineAccess } from './access.ts';
import { failureOf, isDirect, pathOf, portRequests } from './port-requests.ts';
import { hasLostReceiver, isOutdated } from '../requests/request-journey.ts';
import type { MachineMark, ShapeOf } from '../machine-mark.ts';
import { replicasView, type NodeRow, type ReplicasViewModel, type TaskMark } from '../replicas/replicas.ts';
import { isWanted } from '../task-states.ts';

/** View model of the Ingress diagram and its text alternative. Counts cover the current lesson step. */
export interface IngressViewModel {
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
	/**
	 * The diagram's columns: one per hop of the request, with all possible targets of that hop. Without a request, they
	 * show a port and its tasks.
	 */
	stages: IngressStage[];
	/**
	 * Counts of requests between adjacent columns. `from` and `to` are `Stop` keys. `failures` counts the learner's
	 * requests that failed on this link, which aren't part of `count`. `isLost` is true if the latest of those never got
	 * into the receiver's machine. Beside a request, `count` only covers those to the same address.
	 */
	traffic: { from: string; to: string; count: number; failures: number; isLost: boolean }[];
	/** The requests that the user can select: one simulated visitor per site, then recent requests, newest first. */
	last: IngressRequest[];
	requests: number;
	failures: number;
}

/**
 * A published port's state on one node. 'host-elsewhere' means that it's a host-mode port with no task on this node,
 * and 'none' that it's closed.
 */
export type PortState = 'open' | 'host' | 'host-elsewhere' | 'none';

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
	stops: Stop[];
}

export interface Stop {
	key: string;
	/** The machine's name, or '' if it's outside the cluster. */
	machine: string;
	name: string;
	/** True for a closed port, a removed task, or a name that didn't resolve. */
	isAbsent: boolean;
	/** True if the selected request passed through this stop. */
	isChosen: boolean;
	/** For a client, the request that it has sent. */
	request?: IngressRequest;
	/** A word that a still shows in the stop's box. */
	tag?: string | undefined;
	/** Number of requests that a task has answered, or that were answered through a port. A task's count includes its predecessors in the same slot. */
	count: number;
	task?: TaskMark;
	gate?: FirewallGate | undefined;
	/** For a port of the routing mesh, the task that gets its next connection. */
	next?: TaskMark | undefined;
}

/** Matches the client programs that are commonly used to send requests. */
const CLIENTS = /\b(?:curl|wget|redis-cli|telnet|nc|ab)\b/;

export const requestKey = (seq: number): string => `request ${seq}`;

export const isOpen = (state: PortState): boolean => state === 'open' || state === 'host';

/**
 * Builds the view model of the Ingress diagram.
 * @param wanted key of the request or port to show; defaults to the latest request, or else the first port
 */
export function ingressView(view: ClusterView, shapeOf: ShapeOf, wanted?: string): IngressViewModel {
	const replicas = replicasView(view, shapeOf);
	const { services, nodeRows } = replicas;
	const { ways, recent, visits } = portRequests(view);
	const last = [...visits, ...recent].map((journey) => ingressRequestOf(journey, view));
	const current = currentRequest(view);
	const latest =
		last.find(({ key }) => current && key === requestKey(current.seq)) ??
		(last[0] && (isOldFailure(last[0], view) || hasLostReceiver(last[0].path, view)) ? undefined : last[0]);
	const isCutOff = ({ seq, hops }: Pick<JourneyView, 'seq' | 'hops'>): boolean => precedesSplit(seq, hops, replicas);
	const usual = latest && isCutOff({ seq: latest.event.seq, hops: latest.path }) ? undefined : latest;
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
	const isPortWanted = published.some(({ key }) => key === wanted);
	const flight = isPortWanted ? undefined : (last.find(({ key }) => key === wanted) ?? usual);
	const nodes = nodesOf(nodeRows, flight, view);
	const rows = nodes.map(({ mark }) => mark);
	const machines = rows.map(({ machine }) => machine);
	const isBypassHidden = !isPortWanted && hidesBypass(view);
	const gated = isBypassHidden ? [] : machines;
	const gates = new Map(published.map(({ port }) => [port, gatesOf(port, gated, view)]));
	const byId = new Map(nodes.flatMap(({ tasks }) => tasks.map((task) => [task.id, task] as const)));
	const nextAt = (port: Omit<PublishedPort, 'nodes'>, machine: string): TaskMark | undefined =>
		stateOf(port, machine, view) === 'open' ? byId.get(view.machine(machine).turns.get(port.port) ?? '') : undefined;
	const ports = published.map((port): PublishedPort => ({
		...port,
		nodes: nodes
			.filter(({ mark }) => !view.machines.get(mark.machine)?.isOutside)
			.map(({ mark: { machine }, tasks }) => ({
				machine,
				state: stateOf(port, machine, view),
				gate: gates.get(port.port)!.get(machine),
				next: nextAt(port, machine),
				tasks: tasks.filter((task) => task.service === port.service && isShown(task))
			}))
	}));
	const stages = flight
		? stagesOf(flight, ports, nodes, view)
		: idleStages(
				ports.find(({ key }) => key === wanted) ??
					ports.find(({ port }) => blockedFromOutside(view, port).length > 0) ??
					ports[0],
				nodes
			);
	const entrance = stages.find(({ kind }) => kind === 'port');
	if (entrance && (!flight || flight.from.kind === 'outside' || view.machines.get(flight.from.machine)?.isOutside)) {
		const inFront = gatesOf(entrance.port, gates.has(entrance.port) ? gated : machines, view);
		for (const stop of entrance.stops) stop.gate = inFront.get(stop.machine);
	}
	if (flight && isDirect(flight.path)) addOtherSenders(stages, flight, last, nodes);
	for (const [i, { stops }] of stages.entries()) for (const stop of stops) stop.key = `${i} ${stop.key}`;
	countAnswers(stages, ways);
	const total = (some: JourneyView[]): number => some.reduce((sum, { count }) => sum + count, 0);
	return {
		replicas,
		rows,
		access: accessOf(rows, view, isBypassHidden),
		ports,
		flight,
		stages,
		traffic: trafficOf(
			stages,
			ways
				.filter((way) => !flight || failureOf(way) !== undefined || addressOf(way) === flight.address)
				.filter((way) => !precedesOutage(way, view) && !hasLostReceiver(way.hops, view) && !isCutOff(way))
		),
		last,
		requests: total(ways),
		failures: total(ways.filter(failureOf))
	};
}

/**
 * Returns true if a request's failure may have been fixed since. For a closed port, any later command counts, because
 * the ports of standalone containers aren't tracked.
 */
const isOldFailure = (flight: IngressRequest, view: ClusterView): boolean =>
	flight.by !== 'visitor' &&
	flight.failure !== undefined &&
	(flight.isPast || (flight.failure === 'closed' && (lastAction(view)?.at ?? 0) > flight.t));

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

function addressOf({ host, hops }: JourneyView): string {
	const { port } = hops[0]!;
	return port === 80 ? host : `${host}:${port}`;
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
	return [...groupBy(shown, ({ mark }) => mark.machine)].map(
		([machine, same]) => same.find(({ mark }) => mark.nodeId === view.machines.get(machine)?.nodeId) ?? same.at(-1)!
	);
}

function stateOf({ port, service, mode }: Omit<PublishedPort, 'nodes'>, name: string, view: ClusterView): PortState {
	const machine = view.machines.get(name);
	const open = !machine?.hasLostPorts && machine?.ports.find((one) => one.port === port && one.service === service);
	if (open) return open.mode === 'host' ? 'host' : 'open';
	return mode === 'host' ? 'host-elsewhere' : 'none';
}

function ingressRequestOf(journey: JourneyView, view: ClusterView): IngressRequest {
	const { by, from, site, status, text, ms, t, seq, count } = journey;
	const taskOf = (id: string) => view.bestStore()?.tasks.get(id) ?? view.gone.get(id);
	// Name a global service's task after the service, because its own name ends in a long node ID.
	const named = (party: Party): Party => (taskOf(party.taskId)?.slot === 0 ? { ...party, name: party.service } : party);
	const path = pathOf(journey).map((hop) => ({ ...hop, from: named(hop.from), ...(hop.to && { to: named(hop.to) }) }));
	const { port, to } = path[0]!;
	const isVisitor = by === 'visitor';
	const request = isVisitor
		? undefined
		: view.requests.findLast(
				(one) => one.seqs[0]! <= seq && one.at >= t - ms && one.to === to?.name && one.port === port
			);
	const command = view.commands.findLast(
		({ machine, at, code, endedAt }) => machine === from.machine && at <= t - ms && (code === undefined || endedAt >= t)
	);
	const mesh = path.find(({ rule }) => rule === 'ingress');
	const failure = failureOf(journey);
	return {
		key: isVisitor ? `site ${site}` : requestKey(seq),
		event: (failure && view.visitors.get(site)?.typicalFailure?.visit) ?? { cause: 0, ...journey, type: 'journey' },
		n: request?.n,
		by,
		from: named(from),
		site,
		address: addressOf(journey),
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
	const stops = (published[0]?.nodes ?? []).map(({ machine, next }, i) =>
		stopAt(machine, String(port), { next, isAbsent: !published.some(({ nodes }) => isOpen(nodes[i]!.state)) })
	);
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

function idleStages(port: PublishedPort | undefined, nodes: readonly NodeRow[]): IngressStage[] {
	return port ? [portStage(port.port, [port]), taskStage(port.service, port.target, nodes)] : [];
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
			if (asked) asked.isChosen = true;
			else stage.stops.push(stopAt(to.machine, String(port), { isChosen: true, isAbsent }));
			return { ...stage, rule: stage.rule || (rule ?? '') };
		}
		const stage = taskStage(service, port, nodes, to?.taskId);
		const name = to?.name ?? (hop.name || service);
		// Add a placeholder if the destination isn't in this column. If the service has tasks but none was reached, the
		// path just ends before them.
		if (to ? !stage.stops.some(({ isChosen }) => isChosen) : stage.stops.length === 0)
			stage.stops.push(stopAt((to ?? hop.from).machine, name, { isChosen: true, isAbsent: !to || service !== '' }));
		const containers = [...(view.machines.get(to?.machine ?? '')?.containers.values() ?? [])];
		const image = containers.find((one) => service === '' && one.name === name)?.image.replace(/^.*\/|[:@].*/g, '');
		return { ...stage, name: service || name, ...(image && { image }) };
	});
	const end = stages.at(-1)!;
	const behind = end.kind === 'port' ? ports.find(({ port }) => port === end.port) : undefined;
	return [
		{ kind: 'client', name: address, port: 0, rule: '', isService: false, stops: [client] },
		...stages,
		...idleStages(behind, nodes).slice(1)
	];
}

/** Adds the other machines that have tried the same container address, because it means something else on each. */
function addOtherSenders(
	[clients, targets]: readonly IngressStage[],
	flight: IngressRequest,
	all: readonly IngressRequest[],
	nodes: readonly NodeRow[]
): void {
	for (const request of all) {
		const { from, path, address } = request;
		if (address !== flight.address || clients!.stops.some(({ machine }) => machine === from.machine)) continue;
		clients!.stops.push(stopAt(from.machine, from.name, { request }));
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

function countAnswers(stages: readonly IngressStage[], ways: readonly JourneyView[]): void {
	const slotOf = (name: string, service: string, machine: string): string =>
		service !== '' && /^\.\d+$/.test(name.slice(service.length)) ? name : `${service || name} ${machine}`;
	const counts = new Map<string, number>();
	for (const { hops, count } of ways) {
		const slots = hops.flatMap(({ to, port, isAnswered }) =>
			!to || !isAnswered
				? []
				: to.kind === 'container'
					? slotOf(to.name, to.service, to.machine)
					: `${to.machine}:${port}`
		);
		for (const slot of new Set(slots)) counts.set(slot, (counts.get(slot) ?? 0) + count);
	}
	for (const { kind, name, port, isService, stops } of stages) {
		if (kind === 'client') continue;
		const keyOf = (stop: Stop): string =>
			kind === 'port'
				? `${stop.machine}:${port}`
				: slotOf(stop.name, stop.task?.service ?? (isService ? name : ''), stop.machine);
		for (const [slot, same] of groupBy(stops, keyOf))
			(same.find(({ task }) => task && isWanted(task)) ?? same[0]!).count = counts.get(slot) ?? 0;
	}
}

function trafficOf(stages: readonly IngressStage[], ways: readonly JourneyView[]): IngressViewModel['traffic'] {
	const keys = new Set(stages.flatMap(({ stops }) => stops.map(({ key }) => key)));
	const links = new Map<string, IngressViewModel['traffic'][number]>();
	for (const way of ways.filter((one) => one.count > 0 && (one.by !== 'visitor' || !failureOf(one)))) {
		const hasFailed = failureOf(way) !== undefined;
		const stops = [
			`${way.from.machine} ${way.from.name}`,
			...pathOf(way).map(({ from, to, port, name }) =>
				to ? to.taskId || `${to.machine} ${to.kind === 'machine' ? port : to.name}` : `${from.machine} ${name}`
			)
		];
		for (let i = hasFailed ? stops.length - 1 : 1; i < stops.length; i++) {
			const stage = stages.findIndex((_, at) => keys.has(`${at} ${stops[i]}`) && keys.has(`${at - 1} ${stops[i - 1]}`));
			if (stage < 0) continue;
			const [from, to] = [`${stage - 1} ${stops[i - 1]}`, `${stage} ${stops[i]}`];
			const link = links.get(from + to) ?? { from, to, count: 0, failures: 0, isLost: false };
			if (hasFailed) link.isLost = isLost(way.hops[way.failedAt!]!);
			link[hasFailed ? 'failures' : 'count'] += way.count;
			links.set(from + to, link);
		}
	}
	return [...links.keys()].sort().map((key) => links.get(key)!);
}
