import type { Rule } from './firewall.ts';
import { invariant } from '../invariant.ts';
import { isLoopback } from './ip-address.ts';
import type { Connection, RouteOptions } from './connection.ts';
import { lookupAddress, lookupName } from './dns.ts';
import { NetworkFaults } from './faults.ts';
import { filterNewConnection } from './filtering.ts';
import { createFlow } from './flow.ts';
import { Host } from './host.ts';
import { sendPing } from './ping.ts';
import { callProcedure, sendMessage, type MessageInfo } from './rpc.ts';
import { connectTcp } from './tcp.ts';
import { sendDatagram } from './udp.ts';
import type { Flow, Packet } from './packet.ts';
import type { Process } from '../process.ts';
import type { Rng } from '../rng.ts';
import type { Sim } from '../sim.ts';
import { isPublicAddress, type LookupResult, type Uplink } from './uplink.ts';

/** One direction of the path between two hosts. Connections hold on to their links, to avoid a lookup per packet. */
export interface Link {
	readonly from: string;
	readonly to: string;
	sender: Host | undefined;
	receiver: Host | undefined;
	lastArrival: number | undefined;
}

/** LAN latency, one way, in virtual milliseconds: drawn uniformly from this range for every message. */
const LATENCY_MS: readonly [number, number] = [0.3, 1.7];

/**
 * The network between machines. It carries one-way messages (for Raft), remote procedure calls, TCP, UDP and pings.
 * Packets between two machines arrive in order. Messages and calls are traced as `net.send`, followed by `net.recv` or
 * `net.drop`.
 */
export class Net {
	/** True if this is a hosting provider's network, which also models interfaces and MTUs. */
	readonly isHosted: boolean = false;
	readonly faults: NetworkFaults = new NetworkFaults(this);
	/** @internal All hosts, by name. */
	readonly hosts = new Map<string, Host>();
	/** @internal The source of random latency and loss. */
	readonly rng: Rng;
	/** All links, keyed by sender and then by receiver. */
	private readonly links = new Map<string, Map<string, Link>>();
	/** @internal The number of TCP connection attempts so far. */
	connections = 0;
	/** @internal The number of messages so far, which is also the latest message ID. */
	messages = 0;
	/** The connection to the internet, or undefined if the cluster has none. */
	uplink: Uplink | undefined;
	/** The VXLAN port of overlay networks: the `--data-path-port` of the most recent swarm. */
	tunnelPort = 4789;
	/** True if Swarmlab formed the swarm, so the user didn't choose its address pool. */
	hasPresetSwarm = false;
	/** Returns false if a packet exceeds the path's MTU, which makes its connection hang. */
	fitsMtu: ((packet: Packet) => boolean) | undefined;

	constructor(readonly sim: Sim) {
		this.rng = sim.rng.fork('net');
	}

	/** Adds a host to the network. Set `isOutside` for a host outside the cluster, which partitions don't affect. */
	attach(name: string, address: string, options: { isOutside?: boolean } = {}): Host {
		invariant(!this.hosts.has(name), 'two hosts of one name', name);
		const host = new Host(name, address, options.isOutside);
		this.hosts.set(name, host);
		return host;
	}

	/** Returns all hosts in the order in which they were attached. */
	all(): Host[] {
		return [...this.hosts.values()];
	}

	/** Finds a host by name or address. Loopback names and addresses refer to the host `from`. */
	find(nameOrAddress: string, from?: string): Host | undefined {
		if (from !== undefined && isLoopback(nameOrAddress)) return this.hosts.get(from);
		const named = this.hosts.get(nameOrAddress);
		if (named) return named;
		const lowered = nameOrAddress.toLowerCase();
		for (const host of this.hosts.values())
			if (host.address === nameOrAddress || host.hostname.toLowerCase() === lowered) return host;
		return undefined;
	}

	/** Resolves a name within the cluster. Returns its addresses, or an empty list if the name is unknown. */
	resolve(name: string, from?: string): string[] {
		const host = this.find(name, from);
		return host ? [host.address] : [];
	}

	/** Returns the address that a machine advertises to the swarm. */
	advertisedBy(machine: string): string | undefined {
		return this.find(machine)?.address;
	}

	/** Returns true if a packet to this address would leave the cluster. */
	isExternal(address: string): boolean {
		if (!this.uplink || !isPublicAddress(address)) return false;
		const host = this.find(address);
		return !host || host.distant !== undefined;
	}

	/** Returns the arrival time of the last packet from one machine to another, or -Infinity if none was sent. */
	lastSent(from: string, to: string): number {
		return this.links.get(from)?.get(to)?.lastArrival ?? -Infinity;
	}

	/** Returns true if a packet can currently get from one machine to the other, ignoring firewalls. */
	canReach(from: string, to: string): boolean {
		return this.areConnected(this.hosts.get(from), this.hosts.get(to));
	}

	/** Like `canReach`, but for an existing link. */
	isLinkUp({ sender, receiver }: Link): boolean {
		return this.areConnected(sender, receiver);
	}

	private areConnected(a: Host | undefined, b: Host | undefined): boolean {
		if (!a?.isUp || !b?.isUp) return false;
		if (a.distant || b.distant) return this.uplink!.isUp;
		return !this.faults.separates(a, b);
	}

	/** Returns true if both machines are up, but a network fault separates them. */
	isCut(a: string, b: string): boolean {
		return Boolean(this.hosts.get(a)?.isUp && this.hosts.get(b)?.isUp) && !this.canReach(a, b);
	}

	/** Returns true if `to` is reachable and has an RPC handler for the protocol. */
	canCall(from: string, to: string, protocol: string): boolean {
		return this.canReach(from, to) && this.hosts.get(to)!.callHandlers.has(protocol);
	}

	/** Returns true if a new connection to the port would currently succeed. */
	canConnect(from: string, to: string, port: string): boolean {
		const listener = this.hosts.get(to)?.listeners.get(port);
		if (!listener || listener.scope.isFrozen) return false;
		return this.canReach(from, to) && !this.blockingRule(from, to, port);
	}

	/** Resolves a name within the cluster, and falls back to public DNS. */
	lookup(name: string, from: string): Process<LookupResult> {
		return lookupName(this, name, from);
	}

	/** Looks a name up in DNS without reading a container's hosts file, as nslookup and dig do. */
	queryDns(name: string, from: string): Process<LookupResult> {
		return this.lookup(name, from);
	}

	/** Performs a reverse DNS lookup. Returns 'no answer' if it needs the internet and the uplink is down. */
	nameOf(address: string): Process<string | undefined | 'no answer' | 'failure'> {
		return lookupAddress(this, address);
	}

	/**
	 * Works out the addresses, interfaces and ports for traffic from one host to another.
	 * @param serial the connection's serial number, which determines the client's port
	 */
	flow(from: string, to: string, key: string, route: RouteOptions = {}, serial = 0): Flow {
		return createFlow(this, from, to, key, route, serial);
	}

	/**
	 * Returns the firewall rule that would block a new connection in either direction, if any. `to` may be an internet
	 * address.
	 */
	blockingRule(from: string, to: string, key: string, route?: RouteOptions): Rule | undefined {
		return filterNewConnection(this, from, to, key, route);
	}

	/** Returns the firewall rule that blocks a machine's outgoing HTTPS connections, if any. */
	ruleBlockingWeb(from: string): Rule | undefined {
		return this.blockingRule(from, '192.0.2.1', 'tcp/443');
	}

	/**
	 * Sends a one-way message. If the receiver has no handler for the protocol, `onRefused` is called after a round trip.
	 * The sender isn't notified of lost messages.
	 */
	send(from: string, to: string, protocol: string, payload: unknown, info: MessageInfo, onRefused?: () => void): void {
		sendMessage(this, from, to, protocol, payload, info, onRefused);
	}

	/**
	 * Calls a remote procedure, and rethrows any error from its handler. Payloads and errors are shared by reference, and
	 * must not be mutated.
	 * @throws NetError 'refused' if there is no handler, 'reset' if the server stops during the call, or 'timeout'
	 */
	call(
		from: string,
		to: string,
		protocol: string,
		payload: unknown,
		info: MessageInfo,
		timeoutMs: number
	): Process<unknown> {
		return callProcedure(this, from, to, protocol, payload, info, timeoutMs);
	}

	/**
	 * Opens a TCP connection to a port such as 'tcp/80'.
	 * @throws NetError if the host is unknown, refuses the connection or doesn't respond in time
	 */
	connect(from: string, to: string, port: string, timeoutMs = 130_000, route: RouteOptions = {}): Process<Connection> {
		return connectTcp(this, from, to, port, timeoutMs, route);
	}

	/**
	 * Sends a UDP packet to a port such as 'udp/53'. The receiver's `onMessage` handler gets it as a Datagram.
	 * @param onAnswer called with each response, or with undefined if the port is unreachable
	 */
	datagram(
		from: string,
		to: string,
		key: string,
		text: string,
		onAnswer: (text?: string) => void,
		route?: RouteOptions
	): void {
		sendDatagram(this, from, to, key, text, onAnswer, route);
	}

	/**
	 * Sends an ICMP echo request.
	 * @param key a listener key (see `Host.listen`), if the target is a container
	 * @returns the round-trip time in ms, undefined on timeout, or 'nobody' if the address is on the local subnet but
	 * unused
	 */
	ping(
		from: string,
		to: string,
		timeoutMs: number,
		key = 'icmp',
		route?: RouteOptions
	): Process<number | 'nobody' | undefined> {
		return sendPing(this, from, to, timeoutMs, key, route);
	}

	// The remaining methods are only meant for the protocol implementations in this folder.

	/** Creates the host for an internet address when it is first used. */
	ensureInternetHost(address: string): void {
		if (this.hosts.has(address) || !this.uplink || !this.isExternal(address)) return;
		const { sim } = this;
		const { ports, ...distant } = this.uplink.internet.hostAt(address, () => sim.wallMs);
		const host = new Host(address, address, true, distant);
		this.hosts.set(address, host);
		for (const [port, serve] of Object.entries(ports)) host.listen(`tcp/${port}`, sim.root, serve);
	}

	/** Sends a packet without tracing or retransmitting it. It is lost if the receiver is unreachable. */
	sendUntraced(from: string, to: string, deliver: () => void): void {
		if (!this.canReach(from, to)) return;
		this.sim.at(this.arrival(this.link(from, to)), () => {
			if (this.canReach(from, to)) deliver();
		});
	}

	/** Draws a random one-way latency for a link, in virtual ms. */
	latency({ from, to, sender, receiver }: Link): number {
		if (from === to) return 0;
		const distance = (sender?.distant ?? receiver?.distant)?.distanceMs ?? 0;
		return this.rng.between(LATENCY_MS[0], LATENCY_MS[1]) + distance + (this.faults.linkFault(from, to)?.delayMs ?? 0);
	}

	/** Picks the arrival time of a packet that is sent now. Packets never overtake earlier packets on the same link. */
	arrival(link: Link): number {
		return (link.lastArrival = Math.max(this.sim.now + Math.round(this.latency(link)), link.lastArrival ?? 0));
	}

	/** Returns the link from one host to another, creating it on first use. */
	link(from: string, to: string): Link {
		let links = this.links.get(from);
		if (!links) this.links.set(from, (links = new Map<string, Link>()));
		let link = links.get(to);
		if (!link) links.set(to, (link = { from, to, sender: undefined, receiver: undefined, lastArrival: undefined }));
		// Hosts are never removed, so they can be cached. Look up missing hosts again, because they may have been added
		// since.
		link.sender ??= this.hosts.get(from);
		link.receiver ??= this.hosts.get(to);
		return link;
	}
}
