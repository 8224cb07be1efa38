import type { Stamp, TraceEvent } from '../../trace-events.ts';

type Event<T extends TraceEvent['type']> = Extract<TraceEvent, { type: T }>;

/** A key stored in a discovery backend, such as Consul or etcd. */
export interface DiscoveryKey {
	service: Event<'discovery.key'>['service'];
	where: string;
	key: string;
	value: string;
	/** Virtual time at which the key expires, or undefined if it never does. */
	endsAt: number | undefined;
	/** The TTL of the last write, or 0 for no expiry. */
	ttlMs: number;
	seq: number;
}

/** A manager's record of a Docker engine. */
export interface ClassicEngine {
	address: string;
	name: string;
	machine: string;
	state: Event<'classic.engine'>['state'];
	seq: number;
}

export interface ClassicManager {
	/** The address that the manager listens on. */
	address: string;
	machine: string;
	running: boolean;
	dialect: Event<'classic.manager'>['dialect'];
	role: 'primary' | 'replica';
	primary: string;
	strategy: string;
	filters: string[];
	discovery: string;
	heartbeatMs: number;
	engines: Map<string, ClassicEngine>;
	seq: number;
}

/** A scheduling decision: how a node was chosen for a container. */
export type ClassicDecision = Pick<
	Event<'classic.schedule'>,
	'manager' | 'n' | 'container' | 'image' | 'asks' | 'strategy' | 'nodes' | 'known' | 'memory' | 'passes' | 'node'
> & { at: number; seq: number };

/** A client's request to a classic Swarm manager. */
export interface ClassicRequest {
	n: number;
	/** Position of the request in order of arrival, starting at 1. */
	number: number;
	at: number;
	from: string;
	manager: string;
	machine: string;
	method: string;
	path: string;
	/** The nodes that the request was forwarded to. */
	hops: { node: string; machine: string; at: number }[];
	decision: ClassicDecision | undefined;
	/** The HTTP status, or 0 until the response is sent. */
	status: number;
	answeredAt: number;
}

/** A file or a static list of addresses that a `swarm` command has used. */
export interface StaticList {
	/** The addresses that were last read, or undefined if nobody has read the list. */
	addresses: string[] | undefined;
	/** The last attempt to register an address in the current lesson step. */
	refused: { machine: string; address: string } | undefined;
}

const MAX_REQUESTS = 50;
const MAX_DECISIONS = 100;

/** The state of a classic (standalone) Swarm, derived from trace events. */
export class ClassicView {
	readonly keys = new Map<string, DiscoveryKey>();
	/** Tokens returned by `swarm create`, oldest first. */
	readonly tokens: string[] = [];
	/** The running `swarm join` agents, keyed by machine, advertised address and discovery URL. */
	readonly agents = new Map<string, { machine: string; address: string; discovery: string }>();
	/** Files and static lists by their discovery URL, in order of first use. */
	readonly lists = new Map<string, StaticList>();
	readonly managers = new Map<string, ClassicManager>();
	/** Machines on which a Docker engine has been seen. */
	readonly hosts = new Set<string>();
	readonly requests: ClassicRequest[] = [];
	requestCount = 0;
	readonly decisions: ClassicDecision[] = [];
	decisionCount = 0;

	apply(event: TraceEvent & Stamp): void {
		switch (event.type) {
			case 'machine':
				if (event.daemon === 'up') this.hosts.add(event.where);
				return;
			case 'discovery.key':
				this.applyKey(event);
				return;
			case 'lesson.step':
				for (const list of this.lists.values()) list.refused = undefined;
				return;
			case 'discovery.list':
				this.lists.set(event.discovery, { addresses: event.addresses, refused: undefined });
				return;
			case 'discovery.refusal': {
				const { where: machine, discovery, address } = event;
				this.lists.set(discovery, { addresses: this.lists.get(discovery)?.addresses, refused: { machine, address } });
				return;
			}
			case 'classic.agent': {
				// Include the discovery URL in the key, because a machine can run one agent per backend.
				const id = `${event.where} ${event.address} ${event.discovery}`;
				const { where: machine, address, discovery } = event;
				if (event.state === 'registering') this.agents.set(id, { machine, address, discovery });
				else this.agents.delete(id);
				return;
			}
			case 'classic.manager':
				this.applyManager(event);
				return;
			case 'classic.engine': {
				const { engines } = this.manager(event.manager, event.where);
				const { address, name, machine, state, seq } = event;
				if (event.event === 'removed') engines.delete(address);
				else engines.set(address, { address, name, machine, state, seq });
				return;
			}
			case 'classic.request': {
				const { seq: n, t: at, from, manager, where: machine, method, path } = event;
				this.requests.push({
					n,
					number: ++this.requestCount,
					at,
					from,
					manager,
					machine,
					method,
					path,
					hops: [],
					decision: undefined,
					status: 0,
					answeredAt: 0
				});
				if (this.requests.length > MAX_REQUESTS) this.requests.shift();
				return;
			}
			case 'classic.schedule': {
				const { manager, n, container, image, asks, strategy, nodes, known, memory, passes, node, t: at, seq } = event;
				const decision = {
					manager,
					n,
					container,
					image,
					asks,
					strategy,
					nodes,
					...(known && { known }),
					...(memory && { memory }),
					passes,
					node,
					at,
					seq
				};
				this.decisions.push(decision);
				this.decisionCount++;
				if (this.decisions.length > MAX_DECISIONS) this.decisions.shift();
				const request = this.requests.find((candidate) => candidate.n === n);
				if (request) request.decision = decision;
				return;
			}
			case 'classic.forward':
				this.requests.find(({ n }) => n === event.n)?.hops.push({ node: event.node, machine: event.to, at: event.t });
				return;
			case 'classic.answer': {
				const request = this.requests.find(({ n }) => n === event.n);
				if (request) Object.assign(request, { status: event.status, answeredAt: event.t });
				return;
			}
			default:
		}
	}

	private applyKey(event: Event<'discovery.key'> & Stamp): void {
		const { service, where, key, value, op, ttlMs, t, seq } = event;
		const id = `${service} ${where} ${key}`;
		const token = service === 'hub' && op === 'created' && value === '' ? key.replace(/\/$/, '') : '';
		if (token !== '') this.tokens.push(token);
		if (op === 'deleted' || op === 'expired') this.keys.delete(id);
		else this.keys.set(id, { service, where, key, value, endsAt: ttlMs > 0 ? t + ttlMs : undefined, ttlMs, seq });
	}

	private applyManager(event: Event<'classic.manager'> & Stamp): void {
		const manager = this.manager(event.manager, event.where);
		const { dialect, role, primary, strategy, filters, discovery, heartbeatMs, seq } = event;
		Object.assign(manager, {
			running: event.state === 'running',
			dialect,
			role,
			primary,
			strategy,
			filters,
			discovery,
			heartbeatMs,
			seq
		});
		// A manager loses its list of engines when it stops.
		if (!manager.running) manager.engines.clear();
	}

	private manager(address: string, machine: string): ClassicManager {
		let manager = this.managers.get(address);
		if (!manager) {
			manager = {
				address,
				machine,
				running: true,
				dialect: 'rc1',
				role: 'primary',
				primary: '',
				strategy: '',
				filters: [],
				discovery: '',
				heartbeatMs: 0,
				engines: new Map(),
				seq: 0
			};
			this.managers.set(address, manager);
		}
		return manager;
	}
}
