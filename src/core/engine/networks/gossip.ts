import type { Net } from '../../sim/net/net.ts';
import type { Host } from '../../sim/net/host.ts';
import type { Scope } from '../../sim/scope.ts';
import type { Sim } from '../../sim/sim.ts';

/** One task's place on the swarm's networks, as its own engine tells the others. */
export interface EndpointRecord {
	taskId: string;
	/** 'web.1.2tf7yhmx9haol7e2b7xib2emj' */
	taskName: string;
	/** Its container's short ID and hostname, which lead to it like its name. */
	containerNames?: readonly string[];
	serviceId: string;
	serviceName: string;
	/** Names beside the service's, on each network. */
	networks: readonly { id: string; address: string; aliases: readonly string[]; vip: string; ingress: boolean }[];
	/** Ports published on every node. */
	ingressPorts: readonly { port: number; target: number; protocol: 'tcp' | 'udp' | 'sctp' }[];
	/** For diagrams: ports of this task on its own node. */
	hostPorts: readonly { port: number; target: number; protocol: 'tcp' | 'udp' | 'sctp' }[];
	/** false: it is about to stop and gets no new connections. */
	isActive: boolean;
}

/** Everything one engine has to tell. A higher version replaces a lower one; versions grow across restarts. */
interface OwnerTable {
	owner: string;
	version: readonly [bootMs: number, change: number];
	records: readonly KnownEndpoint[];
	/** Those of `records` that have ports on every node: often none, and the routing mesh is asked after each message. */
	published: readonly KnownEndpoint[];
}

type Message =
	| { type: 'table'; table: OwnerTable }
	/** Still there, at this version. */
	| { type: 'alive'; owner: string; version: OwnerTable['version'] }
	/** Somebody captures packets, and would miss memberlist's probes: one is sent, and answered. */
	| { type: 'watched' | 'probe' | 'ack' }
	/** Please send your table. */
	| { type: 'pull'; owner: string };

const PROTOCOL = 'gossip';
/** An engine with tasks says so this often, so that silence means something. */
const ALIVE_MS = 2_500;
/**
 * Entries of an engine that was silent this long are not used. Real memberlist probes once a second, suspects and
 * gives up after four to six seconds on a cluster of this size.
 */
const SILENCE_MS = 6_000;

/** What an engine knows of a task on some machine. */
export interface KnownEndpoint extends EndpointRecord {
	/** Name of the machine it runs on. */
	machine: string;
}

/**
 * How engines tell one another which tasks are behind which service, without any manager: each owns the table of its
 * own tasks, sends it to all others when it changes, and a newcomer asks everybody.
 *
 * Source: libnetwork networkdb (what is told, and that it needs no manager). Not modelled: its way of spreading by
 * random peers; here everybody tells everybody, which for a few nodes gives the same delays.
 */
export class Gossip {
	/** Told when anything known has changed. */
	onChange: () => void = () => {};
	private readonly own = new Map<string, KnownEndpoint>();
	private ownTable: OwnerTable;
	private readonly others = new Map<string, OwnerTable & { heardMs: number; isSilent: boolean }>();
	private peers: string[] = [];
	private watching = false;
	/** What the daemon's log knows about its peers; '' outside a swarm. */
	private remarked = '';

	constructor(
		private readonly sim: Sim,
		/** The daemon's. */
		private readonly scope: Scope,
		private readonly net: Net,
		private readonly host: Host
	) {
		this.ownTable = { owner: host.name, version: [sim.now, 0], records: [], published: [] };
		host.onMessage(PROTOCOL, scope, (payload, from) => this.receive(payload as Message, from));
		scope.onEnd(() => net.faults.onChange.delete(this.remark));
	}

	/**
	 * The machines of the same swarm, from the last session with a manager. Newcomers get the own table and are asked
	 * for theirs; entries of those who are gone are forgotten.
	 */
	setPeers(machines: readonly string[]): void {
		const wanted = machines.filter((machine) => machine !== this.host.name);
		const added = wanted.filter((machine) => !this.peers.includes(machine));
		this.peers = wanted;
		// A machine that has just started may have other firewall rules than before.
		if (this.remarked === '') for (const tell of this.net.faults.onChange.add(this.remark)) tell();
		else if (added.length > 0) this.remark();
		let changed = false;
		for (const machine of [...this.others.keys()]) {
			if (wanted.includes(machine)) continue;
			changed = this.others.delete(machine);
			this.reportDropped(machine);
		}
		for (const machine of added) {
			if (this.own.size > 0) this.send(machine, { type: 'table', table: this.ownTable }, 'services of this node');
			this.send(machine, { type: 'pull', owner: this.host.name }, 'asks for services');
		}
		this.watch();
		if (changed) this.onChange();
	}

	/** A task of this engine appears, or changes. */
	put(record: EndpointRecord): void {
		this.own.set(record.taskId, { ...record, machine: this.host.name });
		this.sim.trace.emit({ type: 'life', what: record.isActive ? 'routed' : 'unrouted', taskId: record.taskId });
		this.broadcast();
	}

	remove(taskId: string): void {
		if (!this.own.delete(taskId)) return;
		this.sim.trace.emit({ type: 'life', what: 'unrouted', taskId });
		this.broadcast();
	}

	ownRecord(taskId: string): EndpointRecord | undefined {
		return this.own.get(taskId);
	}

	/** Everything usable now: own tasks first, then by machine in the order they were first heard of. */
	known(): KnownEndpoint[] {
		const theirs = [...this.others.values()].flatMap(({ isSilent, records }) => (isSilent ? [] : records));
		return [...this.ownTable.records, ...theirs];
	}

	/** Those of them that have ports on every node. Asked after each message, so it makes no lists of everything. */
	published(): KnownEndpoint[] {
		const found = [...this.ownTable.published];
		for (const { isSilent, published } of this.others.values()) {
			if (!isSilent && published.length > 0) found.push(...published);
		}
		return found;
	}

	/** This machine and its peers. */
	members(): string[] {
		return [this.host.name, ...this.peers];
	}

	/** The swarm was left: nothing is known any more. */
	clear(): void {
		const hadOwn = this.own.size > 0;
		for (const taskId of this.own.keys()) this.sim.trace.emit({ type: 'life', what: 'unrouted', taskId });
		this.own.clear();
		if (hadOwn) this.broadcast();
		if (this.net.faults.onChange.delete(this.remark))
			this.sim.trace.logDaemonEvent({ what: 'gossip left', where: this.host.name });
		this.remarked = '';
		this.peers = [];
		this.others.clear();
		this.onChange();
	}

	/** We rarely send memberlist's probes, but the daemon's log says how they'd fare. */
	private readonly remark = (): void => {
		const { net, peers } = this;
		const where = this.host.name;
		const isClosed = (peer: string, key: string): unknown =>
			net.blockingRule(where, peer, key) && net.blockingRule(peer, where, key);
		const tcpOnly = peers.filter((peer) => isClosed(peer, PROTOCOL));
		const silent = peers.filter(
			(peer) =>
				net.isCut(where, peer) ||
				(tcpOnly.includes(peer) ? net.blockingRule(where, peer, 'tcp/7946') : isClosed(peer, 'tcp/7946'))
		);
		const state = [peers, silent, tcpOnly].join(';');
		if (state !== this.remarked) this.sim.trace.logDaemonEvent({ what: 'gossip', where, peers, silent, tcpOnly });
		this.remarked = state;
	};

	/** Timers run only while there is somebody to tell, or to listen for. */
	private watch(): void {
		if (this.watching || (this.own.size === 0 && this.others.size === 0)) return;
		this.watching = true;
		this.scope.after(ALIVE_MS, () => {
			this.watching = false;
			// A periodic timer has no cause.
			this.sim.trace.cause = 0;
			this.beat();
			this.watch();
		});
	}

	private beat(): void {
		if (this.own.size > 0) {
			const { owner, version } = this.ownTable;
			for (const peer of this.peers) this.send(peer, { type: 'alive', owner, version }, 'still there', true);
		}
		let changed = false;
		for (const table of this.others.values()) {
			if (table.isSilent || table.records.length === 0 || this.sim.now - table.heardMs < SILENCE_MS) continue;
			table.isSilent = true;
			this.reportDropped(table.owner);
			changed = true;
		}
		if (changed) this.onChange();
	}

	private reportDropped(machine: string): void {
		this.sim.trace.emit({ type: 'life', what: 'peer dropped', where: this.host.name, machine });
	}

	private broadcast(): void {
		const [bootMs, change] = this.ownTable.version;
		const records = [...this.own.values()];
		const published = records.filter(({ ingressPorts }) => ingressPorts.length > 0);
		const table: OwnerTable = { owner: this.host.name, version: [bootMs, change + 1], records, published };
		this.ownTable = table;
		for (const peer of this.peers) this.send(peer, { type: 'table', table }, 'services of this node');
		this.watch();
		this.onChange();
	}

	private send(peer: string, message: Message, what: string, noise = false): void {
		this.net.send(this.host.name, peer, PROTOCOL, message, {
			kind: 'D',
			what: `gossip: ${what}`,
			...(noise ? { noise } : {})
		});
	}

	private receive(message: Message, from: string): void {
		// Not of this swarm, or not known to be yet: it will be asked when it is.
		if (!this.peers.includes(from)) return;
		if (message.type === 'pull') {
			if (this.own.size > 0) this.send(from, { type: 'table', table: this.ownTable }, 'services of this node');
			return;
		}
		const known = this.others.get(from);
		if (message.type === 'alive') {
			if (known && compareVersions(known.version, message.version) === 0) {
				known.heardMs = this.sim.now;
				if (!known.isSilent) return;
				known.isSilent = false;
				this.onChange();
			} else if (!known || compareVersions(known.version, message.version) < 0) {
				this.send(from, { type: 'pull', owner: this.host.name }, 'asks for services');
			}
			return;
		}
		if (message.type !== 'table') {
			if (message.type !== 'ack')
				this.send(from, { type: message.type === 'probe' ? 'ack' : 'probe' }, 'still there', true);
			return;
		}
		const { table } = message;
		if (known && compareVersions(known.version, table.version) > 0) return;
		if (known && known.version[0] !== table.version[0]) this.reportDropped(from);
		this.others.set(from, { ...table, heardMs: this.sim.now, isSilent: false });
		this.watch();
		this.onChange();
	}
}

function compareVersions(a: OwnerTable['version'], b: OwnerTable['version']): number {
	return a[0] - b[0] || a[1] - b[1];
}
