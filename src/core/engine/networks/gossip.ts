import type { Net } from '../../sim/net/net.ts';
import type { Host } from '../../sim/net/host.ts';
import type { Scope } from '../../sim/scope.ts';
import type { Sim } from '../../sim/sim.ts';

/** A task's addresses and ports, which its engine gossips to the other engines. */
export interface EndpointRecord {
	taskId: string;
	/** The full task name, such as 'web.1.<task id>'. */
	taskName: string;
	/** Additional DNS names of the task: its container's short ID and hostname, and a standalone container's aliases. */
	containerNames?: readonly string[];
	serviceId: string;
	serviceName: string;
	/** The task's address on each network, with its service's aliases and virtual IP. */
	networks: readonly { id: string; address: string; aliases: readonly string[]; vip: string; ingress: boolean }[];
	/** Ports published on every node. */
	ingressPorts: readonly { port: number; target: number; protocol: 'tcp' | 'udp' | 'sctp' }[];
	/** Ports published in host mode on the task's node. Only used for diagrams. */
	hostPorts: readonly { port: number; target: number; protocol: 'tcp' | 'udp' | 'sctp' }[];
	/** False if the task is about to stop and must not receive new connections. */
	isActive: boolean;
}

/**
 * All endpoint records of one engine. A higher version replaces a lower one, and versions keep increasing across
 * restarts.
 */
interface OwnerTable {
	owner: string;
	version: readonly [bootMs: number, change: number];
	records: readonly KnownEndpoint[];
	/**
	 * The subset of `records` that has ingress ports. Precomputed, because the routing mesh reads it after every message.
	 */
	published: readonly KnownEndpoint[];
}

type Message =
	| { type: 'table'; table: OwnerTable }
	/** A heartbeat with the sender's table version. */
	| { type: 'alive'; owner: string; version: OwnerTable['version'] }
	/** Imitates memberlist's probes during a packet capture: 'watched' triggers a 'probe', which triggers an 'ack'. */
	| { type: 'watched' | 'probe' | 'ack' }
	/** Requests the receiver's table. */
	| { type: 'pull'; owner: string };

const PROTOCOL = 'gossip';
/** Heartbeat interval of an engine that has tasks. */
const HEARTBEAT_MS = 2_500;
/**
 * An engine's records are ignored after this long without a heartbeat. Real memberlist takes 4 to 6 seconds to declare
 * a node dead in a small cluster.
 */
const PEER_TIMEOUT_MS = 6_000;

/** An endpoint record of a local or remote task. */
export interface KnownEndpoint extends EndpointRecord {
	/** The name of the machine that runs the task. */
	machine: string;
}

/**
 * Shares service endpoints between engines without involving a manager. Each engine broadcasts its own table when it
 * changes, and requests the tables of new peers.
 *
 * Source: libnetwork networkdb. The real protocol gossips to random peers, but broadcasting gives similar delays in a
 * small cluster.
 */
export class Gossip {
	/** Called when any local or remote record changes. */
	onChange: () => void = () => {};
	/** When this node last came back from a partition that was long enough for all its peers to drop it. */
	reconnectedAt = -Infinity;
	private isolatedAt: number | undefined;
	private readonly own = new Map<string, KnownEndpoint>();
	private ownTable: OwnerTable;
	private readonly others = new Map<string, OwnerTable & { lastSeenMs: number; isSilent: boolean }>();
	private peers: string[] = [];
	private isHeartbeatScheduled = false;
	/** The peer state last reported to the daemon's log, or '' outside a swarm. */
	private lastPeerState = '';

	constructor(
		private readonly sim: Sim,
		/** The daemon's scope. */
		private readonly scope: Scope,
		private readonly net: Net,
		private readonly host: Host
	) {
		this.ownTable = { owner: host.name, version: [sim.now, 0], records: [], published: [] };
		host.onMessage(PROTOCOL, scope, (payload, from) => this.receive(payload as Message, from));
		scope.onEnd(() => net.faults.onChange.delete(this.reportPeers));
	}

	/**
	 * Updates the peer list from the manager's session. Exchanges tables with new peers, and drops the records of removed
	 * peers.
	 */
	setPeers(machines: readonly string[]): void {
		const wanted = machines.filter((machine) => machine !== this.host.name);
		const added = wanted.filter((machine) => !this.peers.includes(machine));
		this.peers = wanted;
		// On the first call, have every engine recheck its peers, because this machine's firewall may have changed at boot.
		if (this.lastPeerState === '') for (const listener of this.net.faults.onChange.add(this.reportPeers)) listener();
		else if (added.length > 0) this.reportPeers();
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
		this.scheduleHeartbeat();
		if (changed) this.onChange();
	}

	/** Adds or updates a local task's record, and broadcasts the change. */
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

	/** Returns the records of local tasks, followed by those of all live peers. */
	known(): KnownEndpoint[] {
		const theirs = [...this.others.values()].flatMap(({ isSilent, records }) => (isSilent ? [] : records));
		return [...this.ownTable.records, ...theirs];
	}

	/** Returns the records that have ingress ports. Called after every message, so it avoids building the full list. */
	published(): KnownEndpoint[] {
		const found = [...this.ownTable.published];
		for (const { isSilent, published } of this.others.values()) {
			if (!isSilent && published.length > 0) found.push(...published);
		}
		return found;
	}

	/** Returns the names of this machine and its peers. */
	members(): string[] {
		return [this.host.name, ...this.peers];
	}

	/** Drops all records and peers. Called when the node leaves the swarm or shuts down. */
	clear(): void {
		const hadOwn = this.own.size > 0;
		for (const taskId of this.own.keys()) this.sim.trace.emit({ type: 'life', what: 'unrouted', taskId });
		this.own.clear();
		if (hadOwn) this.broadcast();
		if (this.net.faults.onChange.delete(this.reportPeers))
			this.sim.trace.logDaemonEvent({ what: 'gossip left', where: this.host.name });
		this.lastPeerState = '';
		this.isolatedAt = undefined;
		this.peers = [];
		this.others.clear();
		this.onChange();
	}

	/**
	 * Reports unreachable peers to the daemon's log. We derive them from the network's state instead of sending
	 * memberlist's probes.
	 */
	private readonly reportPeers = (): void => {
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
		if (peers.length > 0 && silent.length === peers.length) this.isolatedAt ??= this.sim.now;
		else {
			if (this.sim.now - (this.isolatedAt ?? Infinity) >= PEER_TIMEOUT_MS) this.reconnectedAt = this.sim.now;
			this.isolatedAt = undefined;
		}
		const state = [peers, silent, tcpOnly].join(';');
		if (state !== this.lastPeerState) this.sim.trace.logDaemonEvent({ what: 'gossip', where, peers, silent, tcpOnly });
		this.lastPeerState = state;
	};

	/** Schedules the next heartbeat, unless there are no local or remote tables to maintain. */
	private scheduleHeartbeat(): void {
		if (this.isHeartbeatScheduled || (this.own.size === 0 && this.others.size === 0)) return;
		this.isHeartbeatScheduled = true;
		this.scope.after(HEARTBEAT_MS, () => {
			this.isHeartbeatScheduled = false;
			// Reset the trace cause, because no earlier event causes a periodic heartbeat.
			this.sim.trace.cause = 0;
			this.heartbeat();
			this.scheduleHeartbeat();
		});
	}

	private heartbeat(): void {
		if (this.own.size > 0) {
			const { owner, version } = this.ownTable;
			for (const peer of this.peers) this.send(peer, { type: 'alive', owner, version }, 'still there', true);
		}
		let changed = false;
		for (const table of this.others.values()) {
			if (table.isSilent || table.records.length === 0 || this.sim.now - table.lastSeenMs < PEER_TIMEOUT_MS) continue;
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
		this.scheduleHeartbeat();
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
		// Ignore unknown senders. If one becomes a peer later, `setPeers` requests its table.
		if (!this.peers.includes(from)) return;
		if (message.type === 'pull') {
			if (this.own.size > 0) this.send(from, { type: 'table', table: this.ownTable }, 'services of this node');
			return;
		}
		const known = this.others.get(from);
		if (message.type === 'alive') {
			if (known && compareVersions(known.version, message.version) === 0) {
				known.lastSeenMs = this.sim.now;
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
		this.others.set(from, { ...table, lastSeenMs: this.sim.now, isSilent: false });
		this.scheduleHeartbeat();
		this.onChange();
	}
}

function compareVersions(a: OwnerTable['version'], b: OwnerTable['version']): number {
	return a[0] - b[0] || a[1] - b[1];
}
