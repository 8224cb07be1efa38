import type { ClassicEngine, ClassicManager, ClassicRequest } from './classic.ts';
import type { ClusterView } from '../cluster.ts';
import { conditionOf, type MachineMark } from '../machine-mark.ts';

/**
 * View model of classic Swarm's architecture diagram: clients, managers, nodes, and the requests in flight between
 * them.
 */
export interface ClassicViewModel {
	clients: string[];
	managers: ClassicManagerMark[];
	nodes: ClassicNode[];
	links: ClassicLink[];
	flights: InFlightRequest[];
	/** The last request of the current lesson step, even if it has completed. */
	last: ClassicRequestLine | undefined;
}

/** A connection that outlasts requests: a client has used a manager, or a manager knows a node. */
export interface ClassicLink {
	/** The manager's address. */
	manager: string;
	side: 'client' | 'node';
	/** The client's name or the node's address. */
	other: string;
	/** 'used' and 'failed' are the result of the step's last request. 'lost' means that the manager has given up on the node. */
	state: 'idle' | 'used' | 'failed' | 'lost';
}

export interface ClassicManagerMark {
	address: string;
	machine: string;
	role: 'primary' | 'replica';
	/** Address of the primary manager, or '' if there's none or replication is off. */
	primary: string;
	strategy: string;
	dialect: 'rc1' | '1.2.5';
	isRunning: boolean;
	discovery: string;
	seq: number;
}

export interface ClassicNode {
	/** The engine's address if the manager has discovered it, and otherwise the machine's. */
	address: string;
	/** The node's name, or '' if its address belongs to no known machine. */
	name: string;
	machine: string;
	condition: MachineMark['condition'];
	/** The engine's state according to the primary manager, or 'unknown' if it hasn't been discovered. */
	state: ClassicEngine['state'] | 'unknown';
	/** True if a `swarm join` agent is advertising this node. */
	hasAgent: boolean;
	containers: { name: string; isRunning: boolean }[];
	seq: number | undefined;
}

/** A request in flight, with the path that it has taken so far. */
export interface InFlightRequest extends ClassicRequestLine {
	/** The legs so far, in order: client to manager, manager to nodes, and the response. */
	legs: { from: string; to: string; leg: 'request' | 'forward' | 'answer' }[];
	/** The machine that the manager runs on. */
	machine: string;
}

export interface ClassicRequestLine {
	n: number;
	number: number;
	/** Method and path, such as 'POST /containers/create'. */
	label: string;
	from: string;
	manager: string;
	/** The nodes that the request was forwarded to. */
	nodes: string[];
	/** The HTTP status, or 0 until the response is sent. */
	status: number;
}

/** How long a request stays visible after its response. */
const SHOWN_MS = 1500;
const SHOWN = 4;

export function classicViewModel(cluster: ClusterView, now: number): ClassicViewModel {
	const { classic } = cluster;
	const managers = [...classic.managers.values()];
	const leading = leadingManager(managers);
	const agents = new Set([...classic.agents.values()].map(({ address }) => address));
	const { requests } = classic;
	const last = (requests.at(-1)?.n ?? 0) > cluster.step.seq ? requests.at(-1) : undefined;
	const nodes = nodesOf(cluster, leading, agents);
	return {
		clients: clientsOf(cluster),
		managers: managers
			.map(({ address, machine, role, primary, strategy, dialect, running: isRunning, discovery, seq }) => ({
				address,
				machine,
				role,
				primary,
				strategy,
				dialect,
				isRunning,
				discovery,
				seq
			}))
			.sort((a, b) => (a.address < b.address ? -1 : 1)),
		nodes,
		links: managers.filter(({ running }) => running).flatMap((manager) => linksOf(manager, requests, last, nodes)),
		flights: requests
			.filter(({ answeredAt }) => answeredAt === 0 || now - answeredAt <= SHOWN_MS)
			.slice(-SHOWN)
			.map(inFlightRequestOf),
		last: last && lineOf(last)
	};
}

function linksOf(
	{ address: manager, engines }: ClassicManager,
	requests: readonly ClassicRequest[],
	last: ClassicRequest | undefined,
	nodes: readonly ClassicNode[]
): ClassicLink[] {
	const own = last?.manager === manager && last.status > 0 ? last : undefined;
	const result = own && own.status >= 400 ? 'failed' : 'used';
	const clients = new Set(requests.filter((one) => one.manager === manager).map(({ from }) => from));
	return [
		...[...clients].map((other): ClassicLink => ({
			manager,
			side: 'client',
			other,
			state: own?.from === other ? result : 'idle'
		})),
		...[...engines.values()]
			.filter(({ address }) => nodes.some((node) => node.address === address))
			.map(({ address: other, machine, state }): ClassicLink => {
				const isUsed = own?.hops.some((hop) => hop.machine === machine);
				return { manager, side: 'node', other, state: state === 'Unhealthy' ? 'lost' : isUsed ? result : 'idle' };
			})
	];
}

/** Returns the primary manager, or any running manager if there's no primary. */
function leadingManager(managers: readonly ClassicManager[]): ClassicManager | undefined {
	const running = managers.filter((manager) => manager.running);
	return running.find(({ role }) => role === 'primary') ?? running[0];
}

/**
 * Returns the machines that have sent requests. If there are none yet, returns the first machine that runs neither an
 * engine nor a manager.
 */
function clientsOf({ classic, machines }: ClusterView): string[] {
	const asked = [...new Set(classic.requests.map(({ from }) => from))].sort();
	if (asked.length > 0) return asked;
	const taken = new Set([...classic.hosts, ...[...classic.managers.values()].map(({ machine }) => machine)]);
	const free = [...machines.keys()].find((name) => !taken.has(name));
	return free === undefined ? [] : [free];
}

function nodesOf(cluster: ClusterView, leading: ClassicManager | undefined, agents: Set<string>): ClassicNode[] {
	const engines = [...(leading?.engines.values() ?? [])];
	const undiscovered = [...cluster.classic.hosts].filter((host) => !engines.some(({ machine }) => machine === host));
	const hasAgentFor = (address: string): boolean => agents.has(address);
	return [
		...engines.map(({ address, name, machine, state, seq }) => ({
			address,
			// Fall back to the machine's name, because a manager only gets the engine's name once it has connected.
			name: name || machine,
			machine,
			state,
			seq
		})),
		...undiscovered.map((machine) => ({
			address: cluster.machines.get(machine)?.address ?? '',
			name: machine,
			machine,
			state: 'unknown' as const,
			seq: cluster.seqOf(`machine ${machine}`)
		}))
	]
		.map((node) => ({
			...node,
			condition: conditionOf(cluster, node.machine),
			hasAgent: hasAgentFor(node.address) || [...agents].some((agent) => agent.startsWith(`${node.address}:`)),
			containers: [...(cluster.machines.get(node.machine)?.containers.values() ?? [])].map(({ name, state }) => ({
				name,
				isRunning: state === 'running'
			}))
		}))
		.sort((a, b) => compare(a.machine || a.address, b.machine || b.address));
}

const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

function inFlightRequestOf(request: ClassicRequest): InFlightRequest {
	const { from, machine, hops, answeredAt } = request;
	return {
		...lineOf(request),
		machine,
		legs: [
			{ from, to: machine, leg: 'request' as const },
			...[...new Set(hops.map((hop) => hop.machine))].map((to) => ({ from: machine, to, leg: 'forward' as const })),
			...(answeredAt > 0 ? [{ from: machine, to: from, leg: 'answer' as const }] : [])
		]
	};
}

function lineOf({ n, number, method, path, from, manager, hops, status }: ClassicRequest): ClassicRequestLine {
	// Drop the API version and query, and shorten IDs to 12 characters, as Docker does.
	const short = path
		.replace(/^\/v[\d.]+/, '')
		.replace(/\?.*/, '')
		.replace(/\b([0-9a-f]{12})[0-9a-f]{52}\b/g, '$1');
	const label = `${method} ${short}`;
	return { n, number, label, from, manager, nodes: [...new Set(hops.map(({ node }) => node))], status };
}
