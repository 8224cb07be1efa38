import { byName } from './by-name.ts';
import type { ClusterView } from './cluster.ts';
import { standingOf } from './lifetime.ts';
import { shortId, withoutId } from './text/names.ts';
import type { StoreView } from './reducers/stores.ts';
import type { MachineMark, ShapeOf } from './machine-mark.ts';
import { sidesOf } from './sides.ts';
import { replicasView, type NodeRow, type TaskMark } from './replicas/replicas.ts';
import { isEnded } from './task-states.ts';
import { runningContainers } from './running.ts';
import type { NetworkSummary, ServiceSummary, TaskSummary } from '../trace-events.ts';

/** View model of the Networks diagram and its text alternative. */
export interface NetworksViewModel {
	/** The manager whose point of view this is, or '' for the actual state. */
	seenBy: string;
	inSwarm: boolean;
	/** True if there's no leader, so the data may be stale. */
	isOld: boolean;
	/** The swarm's nodes, in the cluster's machine order. */
	nodes: { key: string; mark: MachineMark }[];
	/** The swarm's overlay networks: ingress first, the others by name. */
	networks: NetworkMark[];
	/** The networks that each node has for itself, such as `bridge`, if a running container is connected to them. */
	bridges: BridgeMark[];
	/** The machines on each side of a network partition, side A first. Overlay traffic can't cross between sides. */
	sides: string[][];
	lookup: Lookup | undefined;
}

/** The user's last lookup, while all the addresses that it found are still on an overlay network. */
export interface Lookup {
	/** True if it came with a shared session. */
	isShared?: true;
	name: string;
	t: number;
	addresses: readonly string[];
	/** The service whose virtual IP was found, or '' if the addresses are containers'. */
	service: string;
	/** The containers that have the addresses, or that are behind the virtual IP. */
	containers: Pick<Attached, 'id' | 'name'>[];
}

export interface NetworkMark {
	id: string;
	name: string;
	/** The network's subnet, or '' until one is allocated. */
	subnet: string;
	isIngress: boolean;
	attachable: boolean;
	internal: boolean;
	encrypted: boolean;
	/** The attached services, in order of creation. */
	services: NetworkService[];
	/** The attached tasks and containers, by node key. */
	attached: Record<string, Attached[]>;
	/** For each node key, whether `docker network ls` lists the network there. Omits nodes for which that's unknown. */
	isListed: Record<string, boolean>;
	/** True if `isListed` omits the workers, because the learner is yet to find out. */
	isUnchecked: boolean;
}

/** The bridge networks of one name. Each node has its own, so containers on different nodes can share an address. */
export interface BridgeMark extends Pick<NetworkMark, 'name' | 'attached'> {
	subnets: string[];
}

export interface NetworkService {
	id: string;
	name: string;
	/** The service's zero-based index, which determines its colour, pattern and letter. */
	order: number;
	/** The service's virtual IP, or '' if its name resolves directly to its tasks. */
	vip: string;
	/**
	 * The service's DNS names: its own name, `tasks.NAME` and any aliases. Empty on the ingress network, which has no
	 * DNS.
	 */
	names: string[];
	/** True if the service has a running task. Otherwise, its names don't resolve. */
	isRunning: boolean;
	seq: number | undefined;
}

/** A task or standalone container that's attached to a network. */
export interface Attached {
	id: string;
	name: string;
	address: string;
	/** The container's interface that has the address, such as 'eth0', if that's known. */
	card?: string;
	node: string;
	/** The task, or undefined for a standalone container. */
	task: TaskMark | undefined;
	isRunning: boolean;
	seq: number | undefined;
}

export function networksView(view: ClusterView, shapeOf: ShapeOf): NetworksViewModel {
	const store = view.bestStore();
	const { nodeRows, inSwarm, isOld } = replicasView(view, shapeOf);
	const nodes = nodeRows.filter(({ mark }) => mark.nodeId !== '');
	const networks = [...(store?.networks.values() ?? [])]
		.filter(({ driver }) => driver === undefined)
		.sort((a, b) => Number(b.ingress) - Number(a.ingress) || byName(a.name, b.name));
	const connected = [...(store?.tasks.values() ?? [])].filter(({ connects }) => connects !== undefined);
	const marks = store
		? networks.map((network) => withListing(view, nodes, networkOf(view, store, network, nodes, connected)))
		: [];
	return {
		seenBy: view.seenBy,
		inSwarm,
		isOld,
		nodes: nodes.map(({ key, mark }) => ({ key, mark })),
		networks: marks,
		lookup: lookupIn(view, marks),
		bridges: view.seenBy === '' ? bridgesOf(view, nodes) : [],
		sides: view.partition.length > 0 ? sidesOf(view).map(({ machines }) => machines) : []
	};
}

function lookupIn(view: ClusterView, networks: readonly NetworkMark[]): Lookup | undefined {
	const { lookup } = view;
	if (!lookup || standingOf(lookup, view, view.now, { holds: lookup.addresses.length > 0 }) === 'over')
		return undefined;
	const { host: name, t, addresses } = lookup;
	for (const { services, attached } of networks) {
		const service = services.find(({ vip }) => vip === addresses[0])?.name ?? '';
		const containers = Object.values(attached)
			.flat()
			.filter(
				({ task, address, isRunning }) =>
					isRunning && (service ? task?.service === service : addresses.includes(address))
			)
			.sort((a, b) => byName(a.name, b.name));
		if (service || containers.length === addresses.length)
			return { name, t, addresses, service, containers, ...(t < view.ownSince && { isShared: true }) };
	}
	return undefined;
}

function networkOf(
	view: ClusterView,
	store: StoreView,
	network: NetworkSummary,
	nodes: readonly NodeRow[],
	/** The network attachment tasks of standalone containers. */
	connected: readonly TaskSummary[]
): Omit<NetworkMark, 'isListed' | 'isUnchecked'> {
	const { id, name, subnet, ingress, attachable, internal, encrypted } = network;
	const attached = Object.fromEntries(
		nodes.map((node) => [
			node.key,
			[...tasksOn(store, id, node), ...containersOn(view, connected, id, node)].map((one) => withCard(one, view))
		])
	);
	const all = Object.values(attached).flat();
	const services = [...store.services.values()]
		.sort((a, b) => a.order - b.order || byName(a.name, b.name))
		.flatMap((service) => serviceOn(view, service, network, all));
	return {
		id,
		name,
		subnet,
		isIngress: ingress,
		attachable: attachable === true,
		internal: internal === true,
		encrypted: encrypted === true,
		services,
		attached
	};
}

/**
 * Adds which nodes have the network. In a lesson, learners find out for themselves that the workers lack a new network,
 * by listing the networks on one.
 */
function withListing(
	view: ClusterView,
	nodes: readonly NodeRow[],
	network: Omit<NetworkMark, 'isListed' | 'isUnchecked'>
): NetworkMark {
	const { step, commands, machines } = view;
	const isWorker = (machine: string): boolean => !machines.get(machine)?.manager;
	const isUnused = !network.isIngress && Object.values(network.attached).every(({ length }) => length === 0);
	const isUnchecked =
		isUnused &&
		step.number > 0 &&
		nodes.some(({ mark }) => isWorker(mark.machine)) &&
		!commands.some(({ machine, line }) => /\bnetwork (ls|list)\b/.test(line) && isWorker(machine));
	const shown = isUnchecked ? nodes.filter(({ mark }) => !isWorker(mark.machine)) : nodes;
	return { ...network, isListed: listedOn(view, shown, network.id), isUnchecked };
}

function listedOn(view: ClusterView, nodes: readonly NodeRow[], id: string): NetworkMark['isListed'] {
	return Object.fromEntries(
		nodes.flatMap(({ key, mark }) => {
			const isListed = listsNetwork(view, mark, id);
			return isListed === undefined ? [] : [[key, isListed]];
		})
	);
}

/** A manager lists all of the swarm's networks. A worker only lists those that it has set up for its containers. */
function listsNetwork(view: ClusterView, mark: MachineMark, id: string): boolean | undefined {
	const machine = view.machines.get(mark.machine);
	if (view.seenBy !== '' || mark.condition !== 'up' || machine?.nodeId !== mark.nodeId || machine.swarm !== 'active')
		return undefined;
	const isSetUp = machine.overlays?.includes(id);
	// Without a leader, we only know of the networks that a manager has set up itself.
	return machine.manager ? view.leader() !== undefined || isSetUp || undefined : isSetUp;
}

function bridgesOf(view: ClusterView, nodes: readonly NodeRow[]): BridgeMark[] {
	const all = nodes.flatMap(({ key, mark, tasks }) => {
		const machine = view.machines.get(mark.machine);
		if (machine?.nodeId !== mark.nodeId) return [];
		return runningContainers(machine).flatMap(({ id, name, taskId, bridges = [] }) => {
			const task = tasks.find((one) => one.id === taskId);
			const own = { id: task?.id ?? id, name: task?.name ?? withoutId(name), node: mark.machine, task, seq: task?.seq };
			return bridges.map(({ address, ...bridge }) => ({
				...bridge,
				key,
				one: withCard({ ...own, address, isRunning: true }, view)
			}));
		});
	});
	return [...Map.groupBy(all, ({ network }) => network)]
		.sort(([a], [b]) => byName(a, b))
		.map(([name, same]) => ({
			name,
			subnets: [...new Set(same.map(({ subnet }) => subnet))],
			attached: Object.fromEntries(
				[...Map.groupBy(same, ({ key }) => key)].map(([key, here]) => [key, here.map(({ one }) => one)])
			)
		}));
}

function withCard(one: Attached, view: ClusterView): Attached {
	const machine = view.machines.get(one.node);
	const container = machine && runningContainers(machine).find(({ id, taskId }) => id === one.id || taskId === one.id);
	const index = container?.addresses?.indexOf(one.address) ?? -1;
	return index < 0 ? one : { ...one, card: `eth${index}` };
}

function serviceOn(
	view: ClusterView,
	{ id, name, order, networks }: ServiceSummary,
	{ id: networkId, ingress }: NetworkSummary,
	attached: readonly Attached[]
): NetworkService[] {
	const own = networks?.find((one) => one.id === networkId);
	if (!own) return [];
	return [
		{
			id,
			name,
			order,
			vip: own.vip,
			names: ingress ? [] : [name, `tasks.${name}`, ...own.aliases],
			isRunning: attached.some(({ task, isRunning }) => task?.service === name && isRunning),
			seq: view.seqOf(`service ${id}`)
		}
	];
}

const addressOn = (task: TaskSummary | undefined, networkId: string): string | undefined =>
	task?.networks?.find(({ id }) => id === networkId)?.address;

/** Returns a node's tasks on a network. Skips tasks that have ended, because they've released their addresses. */
function tasksOn(store: StoreView, networkId: string, { tasks, mark }: NodeRow): Attached[] {
	return tasks.flatMap((task) => {
		const address = addressOn(store.tasks.get(task.id), networkId);
		if (address === undefined || isEnded(task.state)) return [];
		const isRunning = task.state === 'running' || task.lost === 'runs';
		return [{ id: task.id, name: task.name, address, node: mark.machine, task, isRunning, seq: task.seq }];
	});
}

/** Returns the standalone containers on a node that were attached with `docker run --network`. */
function containersOn(
	view: ClusterView,
	connected: readonly TaskSummary[],
	networkId: string,
	{ mark }: NodeRow
): Attached[] {
	const machine = view.machines.get(mark.machine);
	const running = new Set(machine && runningContainers(machine).map(({ id }) => id));
	return connected.flatMap((task) => {
		const address = addressOn(task, networkId);
		if (task.connects === undefined || task.nodeId !== mark.nodeId || address === undefined || isEnded(task.state))
			return [];
		// In a manager's view, use only what its store has: the container's ID, and the states of the task and node.
		const isFact = view.seenBy === '';
		const name = (isFact && machine?.containers.get(task.connects)?.name) || shortId(task.connects);
		const isRunning = isFact ? running.has(task.connects) : task.state === 'running' && mark.state !== 'down';
		const seq = view.seqOf(`task ${task.id}`);
		return [{ id: task.id, name, address, node: mark.machine, task: undefined, isRunning, seq }];
	});
}
