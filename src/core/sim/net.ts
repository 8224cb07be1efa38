import type { TraceEvent } from '../trace-events.ts';
import { Firewall, type Rule } from './firewall.ts';
import { isOwnAddress } from './ip-address.ts';
import { invariant } from './invariant.ts';
import { noteFirstPacket, travel, type Departure } from './journey.ts';
import {
	filter,
	isVxlan,
	lastNumberIn,
	portOf,
	tunnelledAddress,
	type Flow,
	type FlowEnd,
	type Inside,
	type Packet,
	type Tap
} from './packet.ts';
import { andThen, Deferred, park, Signal, sleep, WaitQueue, type Proc, type Process } from './process.ts';
import type { Rng } from './rng.ts';
import type { Scope } from './scope.ts';
import { NetworkHistory, NO_SILENCE, type Silence } from './silence.ts';
import type { Sim } from './sim.ts';
import { Pipe, type ReadEnd, type WriteEnd } from './stream.ts';
import { isPublicAddress, mayBePublic, type Lookup, type Uplink } from './uplink.ts';

/**
 * A network failure. 'refused' and 'reset' come from the peer, 'timeout' means that there was no response, and 'no
 * network' means that the sender has no route to the address.
 */
export class NetError extends Error {
	override name = 'NetError';
	constructor(readonly kind: 'refused' | 'reset' | 'timeout' | 'unreachable' | 'no network' | 'unknown host') {
		super(kind);
	}
}

/**
 * Describes a message for the trace and the diagrams. `kind` is the letter that labels it, where 'D' covers the
 * dispatcher and miscellaneous messages.
 */
export interface MessageNote {
	kind: 'V' | 'A' | 'H' | 'S' | 'C' | 'T' | 'D';
	/** Set on replies: '+' for success, and '-' for a rejection. */
	reply?: '+' | '-';
	what: string;
	/** True for routine messages such as heartbeats, which are hidden from the timeline. */
	noise?: boolean;
}

type MessageHandler = (payload: unknown, from: string) => void;
type CallHandler = (payload: unknown, from: string) => Process<unknown>;
type ConnectionHandler = (connection: Connection) => Process<number>;
/**
 * Decides how to handle an incoming connection. Returns a handler to accept it, 'refused' to reject it, or 'silent' to
 * let it time out.
 */
export type Opening = (from: string, isCheck: boolean) => Process<ConnectionHandler | 'refused' | 'silent'>;

/** One end of a TCP connection. */
export interface Connection extends ReadEnd, WriteEnd {
	/** Name of the machine at this end. */
	readonly local: string;
	/** The peer's machine name, or its source address after translation. */
	readonly remote: string;
	/** Closes the sending direction only. The peer can still send (TCP half-close). */
	close(): void;
}

export interface Datagram {
	text: string;
	answer: (text: string) => void;
}

/** Optional details about how a connection or packet is routed. */
export interface Passage {
	/** The source address that the server sees, if it differs from the sending machine's address. */
	seenAs?: string | undefined;
	/** True if a load balancer is only checking whether the port is open. */
	isCheck?: boolean;
	/** Describes the sender for the request's journey, if the sender is a container. */
	departure?: Departure;
	/**
	 * The destination address that was dialled. Defaults to the machine's public address for external clients, and
	 * otherwise to its private address.
	 */
	address?: string | undefined;
	origin?: Flow['origin'];
	/** The payload size of a ping. */
	bytes?: number;
	/** The sending container, if it is behind a bridge. */
	inside?: Inside | undefined;
}

/** How long Linux waits for an ARP reply before it reports "No route to host". */
export const NO_ROUTE_MS = 3070;

/** The network stack of one machine: its addresses, firewall and listeners. */
export class Host {
	/** False if the machine is powered off or unplugged, so that it neither sends nor receives packets. */
	isUp = true;
	/** The machine's public IP address, if any. It is assigned to eth0, and the private `address` moves to eth1. */
	publicAddress: string | undefined;
	/**
	 * The machine's name. It equals `name`, except on a host that was looked up by its public address, where `name` is
	 * that address.
	 */
	readonly machine: string;
	/** The kernel's hostname, which the `hostname` command can change. `name` and `machine` never change. */
	hostname: string;
	/** Called when the hostname or the engine's labels may have changed. */
	onDescriptionChange: (() => void) | undefined;
	/** The address of the default gateway. */
	router: string | undefined;
	/**
	 * Classifies an address on this machine's Docker networks: a bridge's gateway, another address on a bridge, or an
	 * overlay address.
	 */
	roleOf: ((address: string) => 'gateway' | 'bridged' | 'overlay' | undefined) | undefined;
	/** The MTU of each interface that has one configured, by interface name. */
	readonly mtus = new Map<string, number>();
	readonly firewall = new Firewall();
	readonly taps = new Set<Tap>();
	/** The version of the Docker engine that last ran on this host. */
	engineVersion: string | undefined;
	/** Returns true if an address is on an encrypted overlay network. */
	isEncrypted: ((address: string) => boolean) | undefined;
	/** @internal The handlers registered with `onMessage`, by protocol. */ readonly messageHandlers = new Map<string, { scope: Scope; handler: MessageHandler }>();
	/** @internal The handlers registered with `onCall`, by protocol. */ readonly callHandlers = new Map<string, { scope: Scope; handler: CallHandler }>();
	/** @internal The listeners registered with `listen` or `listenVia`, by port. */ readonly listeners = new Map<
		string,
		{
			scope: Scope;
			boundTo?: string;
			handler: ConnectionHandler | { open: Opening; inside?: (() => Inside) | undefined };
		}
	>();
	/** @internal The listeners registered with `listenBehind`, by port. */ readonly listenersBehind = new Map<string, { scope: Scope; handler: ConnectionHandler }>();
	/** The trace event that last made this machine unresponsive. `restoredBy` is the event that last brought it back. */
	silencedBy = 0;
	heardBy = 0;
	/** Called when a connection is refused because the port has no listener. */
	onRefused: ((port: string, from: string) => void) | undefined;

	constructor(
		readonly name: string,
		readonly address: string,
		/** True if the host is outside the cluster, so partitions don't affect it. */
		readonly isOutside = false,
		/** The latency and hop count, if the host is on the internet. */
		readonly distant?: { distanceMs: number; hops: number }
	) {
		this.machine = this.hostname = name;
	}

	/**
	 * Registers a handler for a protocol's one-way messages until the scope ends. Returns a function that unregisters it.
	 */
	onMessage(protocol: string, scope: Scope, handler: MessageHandler): () => void {
		return register(this.messageHandlers, protocol, scope, handler);
	}

	/** Registers an RPC handler until the scope ends. Each call runs as a process in that scope. */
	onCall(protocol: string, scope: Scope, handler: CallHandler): void {
		register(this.callHandlers, protocol, scope, handler);
	}

	/**
	 * Accepts connections until the scope ends. `port` is a listener key: 'tcp/80' for a port of the machine, or
	 * 'vxlan/10.0.0.5:80' for an overlay address.
	 */
	listen(port: string, scope: Scope, handler: ConnectionHandler): () => void {
		return register(this.listeners, port, scope, handler);
	}

	/**
	 * Like `listen`, but for a forwarded (NAT) port. `open` runs before the handshake completes, so it can pass a
	 * backend's refusal or timeout on to the client.
	 */
	listenVia(port: string, scope: Scope, open: Opening, inside?: () => Inside): () => void {
		return register(this.listeners, port, scope, { open, inside });
	}

	/**
	 * Like `listen`, but with lower priority: a published port with the same number takes precedence, because NAT rules
	 * apply first.
	 */
	listenBehind(port: string, scope: Scope, handler: ConnectionHandler): void {
		register(this.listenersBehind, port, scope, handler);
	}

	/** True if a firewall or packet capture on this host needs to see individual packets. */
	get isWatching(): boolean {
		return this.firewall.isUsed || this.taps.size > 0;
	}

	isListening(port: string): boolean {
		return this.listeners.has(port);
	}

	/** Returns true if a port such as 'tcp/2377' or 'udp/4789' is already in use. */
	isBound(port: string): boolean {
		return [this.listeners, this.listenersBehind, this.messageHandlers].some((open) => open.has(port));
	}
}

function register<T>(
	map: Map<string, { scope: Scope; handler: T }>,
	key: string,
	scope: Scope,
	handler: T
): () => void {
	const entry = { scope, handler };
	map.set(key, entry);
	const remove = (): void => {
		if (map.get(key) === entry) map.delete(key);
	};
	scope.onEnd(remove);
	return remove;
}

function* outcomeOf(
	handler: CallHandler,
	payload: unknown,
	from: string
): Process<{ value: unknown } | { error: unknown }> {
	try {
		return { value: yield* handler(payload, from) };
	} catch (error) {
		if (error instanceof Signal) throw error;
		return { error };
	}
}

/** Returns true if a firewall blocks the packet or its acknowledgement. */
function isStopped(sent: Packet): boolean {
	return (filter(sent, true) ?? filter({ flow: sent.flow, isReply: !sent.isReply }, false)) !== undefined;
}

function* writeWith(send: (text: string) => void, text: string): Process<void> {
	send(text);
	// Large writes take 1 ms per 64 KiB, so that a process can't flood a connection without time passing.
	if (text.length > 4096) yield* park(new WaitQueue(), Math.ceil(text.length / 65536));
}

/** One direction of the path between two hosts. Connections hold on to their links, to avoid a lookup per packet. */
export interface Link {
	readonly from: string;
	readonly to: string;
	sender: Host | undefined;
	receiver: Host | undefined;
	lastArrival: number | undefined;
}

interface LinkFault {
	delayMs: number;
	/** The probability that a message is lost, from 0 to 1. */
	loss: number;
	/** True if the link drops all packets. */
	isCut?: true;
}

/** LAN latency, one way, in virtual milliseconds: drawn uniformly from this range for every message. */
const LATENCY_MS: readonly [number, number] = [0.3, 1.7];
/** The range of delays for a public DNS lookup, in virtual ms. */
const NAME_SERVER_MS: readonly [number, number] = [8, 30];
/** A link with this much delay counts as completely broken when the trace explains an outage. */
const SILENT_MS = 10_000;
/** The base interval between TCP retransmissions. */
const RETRANSMIT_MS = 400;

/**
 * The network between machines. It carries one-way messages (for Raft), remote procedure calls, TCP, UDP and pings.
 * Packets between two machines arrive in order. Messages and calls are traced as `net.send`, followed by `net.recv` or
 * `net.drop`.
 */
export class Net {
	/** True if this is a hosting provider's network, which also models interfaces and MTUs. */
	readonly isHosted: boolean = false;
	private readonly hosts = new Map<string, Host>();
	private readonly rng: Rng;
	/** All links, keyed by sender and then by receiver. */
	private readonly links = new Map<string, Map<string, Link>>();
	private readonly linkFaults = new Map<string, LinkFault>();
	/** The loss probability for each kind of traffic ('raft' or 'call'), from 0 to 1. */
	private readonly kindLoss = new Map<string, number>();
	private sides: readonly ReadonlySet<string>[] = [];
	/** The trace events that last degraded and last repaired the network. */
	private lastDisturbedBy = 0;
	private lastMendedBy = 0;
	private readonly history = new NetworkHistory();
	private connections = 0;
	private messages = 0;
	/** The connection to the internet, or undefined if the cluster has none. */
	uplink: Uplink | undefined;
	/** The VXLAN port of overlay networks: the `--data-path-port` of the most recent swarm. */
	tunnelPort = 4789;
	/** Returns false if a packet exceeds the path's MTU, which makes its connection hang. */
	fits: ((packet: Packet) => boolean) | undefined;

	/** Listeners that are called when reachability between hosts may have changed. */
	readonly onChange = new Set<() => void>();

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
		if (from !== undefined && isOwnAddress(nameOrAddress)) return this.hosts.get(from);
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

	/** Resolves a name within the cluster, and falls back to public DNS. */
	*lookup(name: string, from: string): Process<Lookup> {
		const known = this.resolve(name, from);
		if (known.length > 0 || !this.uplink || !mayBePublic(name)) return known;
		if (!this.uplink.isUp) return 'no answer';
		const found = this.uplink.internet.addressesOf(name.toLowerCase().replace(/\.$/, ''));
		yield* sleep(Math.round(this.rng.between(...NAME_SERVER_MS)));
		return found;
	}

	/** Performs a reverse DNS lookup. Returns 'no answer' if it needs the internet and the uplink is down. */
	*nameOf(address: string): Process<string | undefined | 'no answer'> {
		const known = this.all().find((host) => host.address === address && !host.distant);
		if (known) return known.name;
		if (!this.uplink || !isPublicAddress(address)) return undefined;
		if (!this.uplink.isUp) return 'no answer';
		return this.uplink.internet.nameOf(address);
	}

	/** Returns the address that a machine advertises to the swarm. */
	advertisedBy(machine: string): string | undefined {
		return this.find(machine)?.address;
	}

	/** Returns true if a packet to this address would leave the cluster. */
	leadsOut(address: string): boolean {
		if (!this.uplink || !isPublicAddress(address)) return false;
		const host = this.find(address);
		return !host || host.distant !== undefined;
	}

	/** Creates the host for an internet address when it is first used. */
	private discover(address: string): void {
		if (this.hosts.has(address) || !this.uplink || !this.leadsOut(address)) return;
		const { sim } = this;
		const { ports, ...distant } = this.uplink.internet.hostAt(address, () => sim.wallMs);
		const host = new Host(address, address, true, distant);
		this.hosts.set(address, host);
		for (const [port, serve] of Object.entries(ports)) host.listen(`tcp/${port}`, sim.root, serve);
	}

	/**
	 * Partitions the network, so that machines on different sides can't communicate. Unlisted machines join the last
	 * side, or form a second side if only one is given.
	 */
	partition(sides: readonly (readonly string[])[]): void {
		const named = new Set(sides.flat());
		const rest = this.all().flatMap((host) => (named.has(host.name) || host.isOutside ? [] : [host.name]));
		const complete = sides.length === 1 ? [sides[0]!, rest] : [...sides.slice(0, -1), [...sides.at(-1)!, ...rest]];
		this.sides = complete.map((side) => new Set(side));
		this.disturbedBy = this.sim.trace.emit({ type: 'net.partition', sides: complete.map((side) => [...side]) });
	}

	/** Removes all faults: partitions, delays, packet loss, blocked ports and internet outages. */
	heal(): void {
		const wasWhole = !this.isDisturbed;
		this.sides = [];
		this.linkFaults.clear();
		this.kindLoss.clear();
		for (const host of this.hosts.values()) host.firewall.unblock();
		const healed = this.sim.trace.emit({ type: 'net.heal' });
		if (!wasWhole) this.mendedBy = healed;
		this.setUplink(true);
	}

	/** Removes the partition, but leaves other faults in place. */
	joinSides(): void {
		if (this.sides.length === 0) return;
		this.sides = [];
		this.mendedBy = this.sim.trace.emit({ type: 'net.heal', only: 'partition' });
	}

	/** Removes all faults from the link between two machines. */
	healLink(a: string, b: string): void {
		const isWhole = ![`${a}>${b}`, `${b}>${a}`].map((key) => this.linkFaults.delete(key)).includes(true);
		if (!isWhole) this.mendedBy = this.sim.trace.emit({ type: 'net.link', a, b, delayMs: 0, loss: 0 });
	}

	unblock(host: string, port: number): void {
		const { firewall } = this.hosts.get(host)!;
		if (!firewall.blocked.includes(port)) return;
		firewall.unblock(port);
		this.mendedBy = this.sim.trace.cause;
	}

	/**
	 * Records that the trace event `seq` changed a firewall's rules, so that later outages or recoveries can name it as
	 * their cause.
	 */
	noteRules(seq: number, isWorse: boolean): void {
		if (isWorse) this.disturbedBy = seq;
		else this.mendedBy = seq;
	}

	private get isDisturbed(): boolean {
		const isBlocked = this.all().some(({ firewall }) => firewall.blocked.length > 0);
		return isBlocked || this.sides.length + this.linkFaults.size + this.kindLoss.size > 0;
	}

	private set disturbedBy(seq: number) {
		this.lastDisturbedBy = seq;
		for (const tell of this.onChange) tell();
		this.history.note(seq, this.trouble());
	}

	private set mendedBy(seq: number) {
		this.lastMendedBy = seq;
		for (const tell of this.onChange) tell();
		this.history.note(seq, this.trouble());
	}

	/** Takes a snapshot of the current faults. The returned function rates a link from 0 (healthy) to 1 (unusable). */
	private trouble(): (from: string, to: string) => number {
		const { sides } = this;
		const links = new Map(this.linkFaults);
		const kindLoss = Math.max(0, ...this.kindLoss.values());
		const blocked = new Set<string>();
		for (const { name, firewall } of this.all().filter((host) => host.firewall.isUsed)) {
			if (firewall.blocked.length > 0) blocked.add(name);
			else if (this.hosts.get(name)!.messageHandlers.has('raft'))
				for (const from of this.hosts.keys()) if (this.obstacle(from, name, 'raft')) blocked.add(`${from}>${name}`);
		}
		return (from, to) => {
			if (sides.length > 0 && !sides.some((side) => side.has(from) && side.has(to))) return 1;
			if (blocked.has(to) || blocked.has(`${from}>${to}`)) return 1;
			const { loss = 0, delayMs = 0, isCut } = links.get(`${from}>${to}`) ?? {};
			if (isCut) return 1;
			return Math.max(kindLoss, loss, Math.min(1, delayMs / SILENT_MS));
		};
	}

	/** Returns the trace events that started and ended the latest period in which `speaker` couldn't reach `listener`. */
	silence(listener: string, speaker: string): Silence {
		const host = this.hosts.get(speaker);
		if (!host || listener === speaker) return NO_SILENCE;
		const { silencedBy, heardBy } = host;
		if (silencedBy > heardBy) return { by: silencedBy, endedBy: 0 };
		const cut = this.history.between(speaker, listener);
		return cut.by > 0 && (cut.endedBy === 0 || cut.endedBy > heardBy || silencedBy === 0)
			? cut
			: { by: silencedBy, endedBy: heardBy };
	}

	/**
	 * Returns the trace event that explains why `listener` stopped receiving messages from `speaker`, or 0 if there is
	 * none.
	 */
	whySilent(listener: string, speaker: string): number {
		return this.silence(listener, speaker).by || (listener === speaker ? 0 : this.lastDisturbedBy);
	}

	/** Returns the trace event that made `speaker` reachable again, or 0 if it has always been reachable. */
	whyHeard(speaker: string): number {
		return Math.max(this.hosts.get(speaker)?.heardBy ?? 0, this.lastMendedBy);
	}

	/** Connects the cluster to the internet, or disconnects it. */
	setUplink(isUp: boolean): void {
		if (!this.uplink || this.uplink.isUp === isUp) return;
		this.uplink.isUp = isUp;
		this.sim.trace.emit({ type: 'net.uplink', isUp });
	}

	setLink(a: string, b: string, fault: Partial<LinkFault>): void {
		for (const key of [`${a}>${b}`, `${b}>${a}`]) {
			this.linkFaults.set(key, { delayMs: 0, loss: 0, ...this.linkFaults.get(key), ...fault });
		}
		const { delayMs = 0, loss = 0, isCut } = fault;
		this.disturbedBy = this.sim.trace.emit({ type: 'net.link', a, b, delayMs, loss, ...(isCut && { isCut }) });
	}

	setKindLoss(kind: string, loss: number): void {
		this.kindLoss.set(kind, loss);
		this.disturbedBy = this.sim.trace.cause;
	}

	/** Blocks a port in the firewall of `host`. Replies to that host's own calls still get through. */
	block(host: string, port: number): void {
		this.hosts.get(host)!.firewall.block(port, this.sim.trace.cause);
		this.disturbedBy = this.sim.trace.cause;
	}

	/**
	 * Returns the firewall rule that would block a new connection in either direction, if any. `to` may be an internet
	 * address.
	 */
	obstacle(from: string, to: string, key: string, passage?: Passage): Rule | undefined {
		if (!this.isWatched(from, to)) return undefined;
		const flow = this.flow(from, to, key, passage);
		return filter({ flow, isNew: true }, false) ?? filter({ flow, isReply: true }, false);
	}

	/** Returns the firewall rule that blocks a machine's outgoing HTTPS connections, if any. */
	obstacleToWeb(from: string): Rule | undefined {
		return this.obstacle(from, '192.0.2.1', 'tcp/443');
	}

	/** Returns the arrival time of the last packet from one machine to another, or -Infinity if none was sent. */
	lastSent(from: string, to: string): number {
		return this.links.get(from)?.get(to)?.lastArrival ?? -Infinity;
	}

	private isWatched(from: string, to: string): boolean {
		return Boolean(this.hosts.get(from)?.isWatching || this.hosts.get(to)?.isWatching);
	}

	/**
	 * Works out the addresses, interfaces and ports for traffic from one host to another.
	 * @param serial the connection's serial number, which determines the client's port
	 */
	protected flow(
		from: string,
		to: string,
		key: string,
		{ address, inside, seenAs, origin }: Passage = {},
		serial = 0
	): Flow {
		const a = this.hosts.get(from) ?? new Host(from, from, true);
		const b = this.hosts.get(to) ?? new Host(to, to, true);
		const isPublic = address === undefined ? a.isOutside || b.isOutside : isPublicAddress(address);
		const end = (host: Host, port: number, behind: Inside | undefined): FlowEnd => ({
			host,
			card: a === b ? 'lo' : host.publicAddress && !isPublic ? 'eth1' : 'eth0',
			address: a === b && !inside ? (address ?? '127.0.0.1') : (isPublic && host.publicAddress) || host.address,
			port,
			inside: behind
		});
		const [protocol, port] = portOf(key);
		const handler = b.listeners.get(key)?.handler;
		const behind = typeof handler === 'object' ? handler.inside?.() : undefined;
		// Local connections to a container's published port go through docker-proxy instead of being forwarded.
		const isForwarded =
			a === b
				? inside && !behind?.port
				: behind?.boundTo === undefined || behind.boundTo === end(b, 0, undefined).address;
		const ownPort = 32768 + ((lastNumberIn(a.address) * 4057 + serial * 14) % 28232);
		return {
			protocol: isVxlan(key) && b.isEncrypted?.(tunnelledAddress(key)) ? 'esp' : protocol,
			key,
			client: end(a, key === 'gossip' ? port : ownPort, inside),
			server: end(b, isVxlan(key) ? this.tunnelPort : port, isForwarded ? behind : undefined),
			seenAs,
			origin
		};
	}

	/** Passes a swarm message through both machines' firewalls. Returns the rule that blocks it, if any. */
	private filterMessage(from: string, to: string, protocol: string, isAnswer = false): Rule | undefined {
		if (from === to || !this.isWatched(from, to)) return undefined;
		// Requests to an agent count as reply traffic, because managers reuse the connection that the agent opened.
		const isReply = protocol.startsWith('agent') !== isAnswer;
		const flow = isReply ? this.flow(to, from, protocol) : this.flow(from, to, protocol);
		const { host, port } = flow.server;
		let isKnown = isReply || host.firewall.isConnected?.(from, port);
		if (!isKnown && protocol === 'gossip') {
			// Gossip peers first connect over TCP. Both then send UDP from port 7946, so connection tracking admits a peer's
			// packets if the opposite direction is open.
			const apart = this.obstacle(to, from, 'tcp/7946') && this.obstacle(from, to, 'tcp/7946');
			if (apart) return apart;
			isKnown = !this.obstacle(to, from, protocol);
		}
		const rule = filter({ flow, isReply, isNew: !isKnown, flags: 'P.' }, this.canReach(from, to));
		return isAnswer && rule?.fault ? undefined : rule;
	}

	/** Returns true if a packet can currently get from one machine to the other, ignoring firewalls. */
	canReach(from: string, to: string): boolean {
		return this.joins(this.hosts.get(from), this.hosts.get(to));
	}

	/** Like `canReach`, but for an existing link. */
	protected carries({ sender, receiver }: Link): boolean {
		return this.joins(sender, receiver);
	}

	private joins(a: Host | undefined, b: Host | undefined): boolean {
		if (!a?.isUp || !b?.isUp) return false;
		if (a.distant || b.distant) return this.uplink!.isUp;
		if (this.linkFault(a.name, b.name)?.isCut) return false;
		if (a === b || this.sides.length === 0 || a.isOutside || b.isOutside) return true;
		return this.sides.some((side) => side.has(a.name) && side.has(b.name));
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
		return this.canReach(from, to) && !this.obstacle(from, to, port);
	}

	/**
	 * Sends a one-way message. If the receiver has no handler for the protocol, `onRefused` is called after a round trip.
	 * The sender isn't notified of lost messages.
	 */
	send(from: string, to: string, protocol: string, payload: unknown, note: MessageNote, onRefused?: () => void): void {
		this.transmit(from, to, note, this.filterMessage(from, to, protocol), () => {
			const entry = this.hosts.get(to)!.messageHandlers.get(protocol);
			if (!entry) {
				if (onRefused) this.quietly(to, from, onRefused);
				return 'refused';
			}
			entry.scope.whenThawed(() => entry.handler(payload, from));
			return undefined;
		});
	}

	/**
	 * Calls a remote procedure, and rethrows any error from its handler. Payloads and errors are shared by reference, and
	 * must not be mutated.
	 * @throws NetError 'refused' if there is no handler, 'reset' if the server stops during the call, or 'timeout'
	 */
	*call(
		from: string,
		to: string,
		protocol: string,
		payload: unknown,
		note: MessageNote,
		timeoutMs: number
	): Process<unknown> {
		const answer = new Deferred<{ value: unknown } | { error: unknown }>();
		const reply = (outcome: { value: unknown } | { error: unknown }): void => {
			const agrees = 'value' in outcome;
			this.transmit(
				to,
				from,
				{ ...note, reply: agrees ? '+' : '-' },
				this.filterMessage(to, from, protocol, true),
				() => {
					answer.resolve(outcome);
					return undefined;
				}
			);
		};
		const rule = this.filterMessage(from, to, protocol);
		this.transmit(from, to, note, rule?.target === 'DROP' ? rule : undefined, () => {
			const entry = this.hosts.get(to)!.callHandlers.get(protocol);
			if (!entry || rule) {
				this.quietly(to, from, () => answer.resolve({ error: new NetError('refused') }));
				return 'refused';
			}
			entry.scope.whenThawed(() => {
				let replied = false;
				const serve = andThen(
					() => outcomeOf(entry.handler, payload, from),
					(outcome) => {
						replied = true;
						reply(outcome);
					}
				);
				entry.scope.spawn(serve, {
					name: `serve ${protocol}`,
					onExit: () => {
						if (!replied) this.quietly(to, from, () => answer.resolve({ error: new NetError('reset') }));
					}
				});
			});
			return undefined;
		});
		const outcome = yield* answer.wait(timeoutMs);
		if (!outcome) throw new NetError('timeout');
		if ('error' in outcome) throw outcome.error;
		return outcome.value;
	}

	/**
	 * Opens a TCP connection to a port such as 'tcp/80'.
	 * @throws NetError if the host is unknown, refuses the connection or doesn't respond in time
	 */
	*connect(from: string, to: string, port: string, timeoutMs = 130_000, passage: Passage = {}): Process<Connection> {
		this.discover(to);
		const host = this.hosts.get(to);
		if (!host) throw new NetError('unknown host');
		const connecting = this.handshake(from, to, port, timeoutMs, passage);
		if (host.distant || passage.isCheck || !port.startsWith('tcp/')) return yield* connecting;
		const leg = { kind: 'machine' as const, from, machine: to, key: port };
		return yield* travel(this.sim.trace, passage.departure ? { ...passage.departure, ...leg } : leg, connecting);
	}

	private *handshake(from: string, to: string, port: string, timeoutMs: number, passage: Passage): Process<Connection> {
		const done = new Deferred<Connection | NetError['kind']>();
		let opening: Proc | undefined;
		let isGivenUp = false;
		const there = this.link(from, to);
		this.persist(there, () => {
			const back = this.link(to, from);
			const host = this.hosts.get(to)!;
			const flow = this.flow(from, to, port, passage, ++this.connections);
			const first = host.listeners.get(port);
			const bound = typeof first?.handler === 'object' ? first.handler.inside?.().boundTo : first?.boundTo;
			const isElsewhere = bound && (from !== to || passage.address || passage.inside) && bound !== flow.server.address;
			const entry = (isElsewhere ? undefined : first) ?? host.listenersBehind.get(port);
			const refuse = (): void => {
				if (rule || !filter({ flow, isReply: true, flags: 'R.' }, true))
					this.persist(back, () => done.resolve(rule?.isProhibited ? 'unreachable' : 'refused'));
			};
			const rule = filter({ flow, isNew: true, flags: 'S' }, true);
			if (host.firewall.isUsed || flow.client.host.firewall.isUsed) noteFirstPacket(this.sim, flow, rule);
			// A rejected VXLAN packet causes a timeout, because the rejection doesn't reach the container.
			if (rule) return rule.target === 'REJECT' && !isVxlan(port) ? refuse() : undefined;
			const answer = { flow, isReply: true, flags: entry ? 'S.' : 'R.' };
			if (filter(answer, false)) return void filter(answer, true);
			if (!entry) {
				if (host.distant) return;
				if (!passage.isCheck && !first) host.onRefused?.(port, from);
				refuse();
				return;
			}
			const { scope, handler } = entry;
			const accept = (serve: ConnectionHandler): void => {
				filter(answer, true);
				filter({ flow, flags: '.' }, true);
				const asked = new Pipe();
				const answered = new Pipe();
				const near = this.endOf(flow, false, there, to, answered, asked);
				const far = this.endOf(flow, true, back, passage.seenAs ?? from, asked, answered);
				scope.spawn(serve(far), { name: `connection ${port}`, onExit: () => far.close() });
				this.persist(back, () => done.resolve(near));
			};
			scope.whenThawed(() => {
				if (typeof handler === 'function') {
					accept(handler);
					return;
				}
				const open = andThen(
					() => handler.open(from, passage.isCheck === true),
					(outcome) => {
						if (outcome === 'refused') refuse();
						else if (outcome !== 'silent') accept(outcome);
					}
				);
				if (!isGivenUp) opening = scope.spawn(open, { name: `open ${port}` });
			});
		});
		let outcome: Connection | NetError['kind'] | undefined;
		try {
			outcome = yield* done.wait(timeoutMs);
		} finally {
			// Without an outcome, the client has timed out or was killed, so cancel the pending accept.
			isGivenUp = outcome === undefined;
			if (isGivenUp) opening?.kill('SIGTERM');
		}
		if (outcome === undefined) throw new NetError('timeout');
		if (typeof outcome === 'string') throw new NetError(outcome);
		return outcome;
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
		passage?: Passage
	): void {
		this.discover(to);
		const flow = this.flow(from, to, key, passage);
		const answer = (said?: string): void => {
			if (!filter({ flow, isReply: true, bytes: said?.length ?? 0 }, said !== undefined))
				this.quietly(to, from, () => onAnswer(said));
		};
		this.quietly(from, to, () => {
			const { host } = flow.server;
			const rule = filter({ flow, isNew: true, bytes: text.length }, true);
			const entry = host.messageHandlers.get(key);
			if (rule ? rule.target === 'REJECT' && !isVxlan(key) : !entry && !host.distant) answer();
			else if (!rule) entry?.scope.whenThawed(() => entry.handler({ text, answer } satisfies Datagram, from));
		});
	}

	/**
	 * Sends an ICMP echo request.
	 * @param key a listener key (see `Host.listen`), if the target is a container
	 * @returns the round-trip time in ms, undefined on timeout, or 'nobody' if the address is on the local subnet but
	 * unused
	 */
	*ping(
		from: string,
		to: string,
		timeoutMs: number,
		key = 'icmp',
		passage?: Passage
	): Process<number | 'nobody' | undefined> {
		this.discover(to);
		const start = this.sim.now;
		const exact = this.latency(this.link(from, to)) + this.latency(this.link(to, from));
		const isDistant = this.hosts.get(to)?.distant !== undefined;
		const done = new Deferred<true>();
		const flow = this.flow(from, to, key, passage);
		const isSent = this.canReach(from, to);
		const bytes = passage?.bytes ?? 56;
		if (!filter({ flow, bytes, isNew: true }, isSent) && !filter({ flow, bytes, isReply: true }, isSent))
			this.quietly(from, to, () => this.quietly(to, from, () => done.resolve(true)));
		const answered = yield* done.wait(timeoutMs);
		if (!answered) return undefined;
		return isDistant ? exact : Math.max(this.sim.now - start > 50 ? this.sim.now - start : 0, exact);
	}

	/** Creates one end of a connection. `isReply` is true for the server's end. */
	private endOf(flow: Flow, isReply: boolean, link: Link, remote: string, incoming: Pipe, outgoing: Pipe): Connection {
		let closed = false;
		let isStuck = false;
		/** Sends data, or a FIN if `text` is undefined. */
		const send = (text?: string): void => {
			if (closed) throw new Signal('SIGPIPE');
			closed = text === undefined;
			const packet = { flow, isReply, flags: closed ? 'F.' : 'P.', bytes: text?.length ?? 0 };
			isStuck ||= this.fits?.(packet) === false;
			if (!isStuck)
				this.persist(link, () => (text === undefined ? outgoing.writer.close() : outgoing.push(text)), packet);
		};
		return {
			local: link.from,
			remote,
			read: () => incoming.read(),
			poll: () => incoming.reader.poll(),
			write: (text) => writeWith(send, text),
			close() {
				if (!closed) send();
			}
		};
	}

	/** Delivers a TCP packet, retransmitting it with backoff while the link is down or a firewall blocks it. */
	private persist(link: Link, deliver: () => void, packet?: Packet, attempt = 0): void {
		if (this.carries(link) && !(packet && isStopped(packet))) {
			this.sim.at(this.arrival(link), () => {
				if (this.carries(link)) deliver();
				else this.persist(link, deliver, packet, attempt + 1);
			});
		} else if (attempt < 64) {
			this.sim.after(RETRANSMIT_MS * Math.min(8, attempt + 1), () =>
				this.persist(this.link(link.from, link.to), deliver, packet, attempt + 1)
			);
		}
	}

	/** Sends a packet without tracing or retransmitting it. It is lost if the receiver is unreachable. */
	private quietly(from: string, to: string, deliver: () => void): void {
		if (!this.canReach(from, to)) return;
		this.sim.at(this.arrival(this.link(from, to)), () => {
			if (this.canReach(from, to)) deliver();
		});
	}

	private transmit(
		from: string,
		to: string,
		note: MessageNote,
		stoppedBy: Rule | undefined,
		deliver: () => 'refused' | undefined
	): void {
		const trace = this.sim.trace;
		const id = ++this.messages;
		const link = this.link(from, to);
		const arrival = this.arrival(link);
		const silent = from === to;
		let sent = trace.cause;
		if (!silent) {
			const { kind, what } = note;
			const event: TraceEvent = { type: 'net.send', id, from, to, kind, what, latencyMs: arrival - this.sim.now };
			if (note.reply) event.reply = note.reply;
			if (note.noise) event.noise = true;
			const send = trace.emit(event);
			if (!note.noise) sent = send;
		}
		const drop = (why: 'partition' | 'loss' | 'down'): void => {
			trace.emit({ type: 'net.drop', id, from, to, kind: note.kind, what: note.what, why });
		};
		if (!link.sender?.isUp) return drop('down');
		if (!silent && (this.isLost(from, to, note) || stoppedBy)) {
			trace.because(sent, () => this.sim.at(arrival, () => drop('loss')));
			return;
		}
		trace.because(sent, () =>
			this.sim.at(arrival, () => {
				if (!this.canReach(from, to)) return drop(this.hosts.get(to)?.isUp ? 'partition' : 'down');
				if (!silent) trace.emit({ type: 'net.recv', id, from, to });
				deliver();
			})
		);
	}

	private linkFault(from: string, to: string): LinkFault | undefined {
		return this.linkFaults.size > 0 ? this.linkFaults.get(`${from}>${to}`) : undefined;
	}

	private isLost(from: string, to: string, note: MessageNote): boolean {
		const link = this.linkFault(from, to)?.loss ?? 0;
		const kind = this.kindLoss.get(note.kind === 'D' || note.kind === 'C' ? 'call' : 'raft') ?? 0;
		return this.rng.chance(1 - (1 - link) * (1 - kind));
	}

	private latency({ from, to, sender, receiver }: Link): number {
		if (from === to) return 0;
		const distance = (sender?.distant ?? receiver?.distant)?.distanceMs ?? 0;
		return this.rng.between(LATENCY_MS[0], LATENCY_MS[1]) + distance + (this.linkFault(from, to)?.delayMs ?? 0);
	}

	/** Picks the arrival time of a packet that is sent now. Packets never overtake earlier packets on the same link. */
	private arrival(link: Link): number {
		return (link.lastArrival = Math.max(this.sim.now + Math.round(this.latency(link)), link.lastArrival ?? 0));
	}

	private link(from: string, to: string): Link {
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
