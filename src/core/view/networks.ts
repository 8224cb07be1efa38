import { byName } from './by-name.ts';
import type { ClusterView } from './cluster.ts';
import { shortId } from './explain/names.ts';
import type { StoreView } from './fold/stores.ts';
import type { MachineMark, ShapeOf } from './machine-mark.ts';
import { sidesOf } from './raft.ts';
import { replicasView, type NodeColumn, type TaskMark } from './replicas.ts';
import { isEnded } from './task-states.ts';
import { runningContainers } from './running.ts';
import type { NetworkSummary, ServiceSummary, TaskSummary } from '../trace-events.ts';

/** What the Networks diagram shows; its text version is made from the same object. */
export interface NetworksViewModel {
	/** The manager that believes all this; '' for what is so. */
	seenBy: string;
	inSwarm: boolean;
	/** Nobody leads, so this is the last that the managers knew. */
	isOld: boolean;
	/** In the order of the machines. */
	nodes: { key: string; mark: MachineMark }[];
	/** The swarm's overlay networks: ingress first, the others by name. */
	networks: NetworkMark[];
	/** The machines on each side of a split network, side A first. Packets of overlay networks don't get across. */
	sides: string[][];
}

export interface NetworkMark {
	id: string;
	name: string;
	/** '' until it's allocated. */
	subnet: string;
	isIngress: boolean;
	attachable: boolean;
	internal: boolean;
	encrypted: boolean;
	/** In order of creation. */
	services: NetworkService[];
	/** What's connected to it on each node, by the node's key. */
	attached: Record<string, Attached[]>;
}

export interface NetworkService {
	id: string;
	name: string;
	/** From 0: gives hue, pattern and letter. */
	order: number;
	/** '' for none: then its name leads to its tasks. */
	vip: string;
	/** In the network's DNS: its name, `tasks.NAME` and aliases. The ingress network has no DNS. */
	names: string[];
	/** DNS only knows the names of services with running tasks. */
	isRunning: boolean;
	seq: number | undefined;
}

/** A task on a network, or a container that somebody has connected to it. */
export interface Attached {
	id: string;
	name: string;
	address: string;
	node: string;
	/** undefined for a container without a service. */
	task: TaskMark | undefined;
	isRunning: boolean;
	seq: number | undefined;
}

export function networksView(view: ClusterView, shapeOf: ShapeOf): NetworksViewModel {
	const store = view.bestStore();
	const { columns, inSwarm, isOld } = replicasView(view, shapeOf);
	const nodes = columns.filter(({ mark }) => mark.nodeId !== '');
	const networks = [...(store?.networks.values() ?? [])]
		.filter(({ driver }) => driver === undefined)
		.sort((a, b) => Number(b.ingress) - Number(a.ingress) || byName(a.name, b.name));
	const connected = [...(store?.tasks.values() ?? [])].filter(({ connects }) => connects !== undefined);
	return {
		seenBy: view.seenBy,
		inSwarm,
		isOld,
		nodes: nodes.map(({ key, mark }) => ({ key, mark })),
		networks: store ? networks.map((network) => networkOf(view, store, network, nodes, connected)) : [],
		sides: sidesOf(view, view.managers())
			.sort((a, b) => (a.letter < b.letter ? -1 : 1))
			.map(({ machines }) => machines)
	};
}

function networkOf(
	view: ClusterView,
	store: StoreView,
	network: NetworkSummary,
	nodes: readonly NodeColumn[],
	/** Tasks that only connect somebody's own container. */
	connected: readonly TaskSummary[]
): NetworkMark {
	const { id, name, subnet, ingress, attachable, internal, encrypted } = network;
	const attached = Object.fromEntries(
		nodes.map((node) => [node.key, [...tasksOn(store, id, node), ...containersOn(view, connected, id, node)]])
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

/** Tasks that have ended have given their addresses back. */
function tasksOn(store: StoreView, networkId: string, { tasks, mark }: NodeColumn): Attached[] {
	return tasks.flatMap((task) => {
		const address = addressOn(store.tasks.get(task.id), networkId);
		if (address === undefined || isEnded(task.state)) return [];
		const isRunning = task.state === 'running' || task.lost === 'runs';
		return [{ id: task.id, name: task.name, address, node: mark.machine, task, isRunning, seq: task.seq }];
	});
}

/** Containers that somebody has started on the node with `docker run --network`. */
function containersOn(
	view: ClusterView,
	connected: readonly TaskSummary[],
	networkId: string,
	{ mark }: NodeColumn
): Attached[] {
	const machine = view.machines.get(mark.machine);
	const running = new Set(machine && runningContainers(machine).map(({ id }) => id));
	return connected.flatMap((task) => {
		const address = addressOn(task, networkId);
		if (task.connects === undefined || task.nodeId !== mark.nodeId || address === undefined || isEnded(task.state))
			return [];
		// A manager only knows the container's ID, and what it has heard of its node.
		const isFact = view.seenBy === '';
		const name = (isFact && machine?.containers.get(task.connects)?.name) || shortId(task.connects);
		const isRunning = isFact ? running.has(task.connects) : task.state === 'running' && mark.state !== 'down';
		const seq = view.seqOf(`task ${task.id}`);
		return [{ id: task.id, name, address, node: mark.machine, task: undefined, isRunning, seq }];
	});
}
