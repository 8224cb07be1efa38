import type { Header, Rule } from './firewall.ts';
import type { Host } from './host.ts';
import { memoized } from '../memo.ts';

/** A container behind one of a machine's bridges. The machine forwards its packets with NAT. */
export interface BridgedEndpoint {
	card: string;
	address: string;
	/** The container's port. Omitted for the routing mesh, which keeps the machine's port number. */
	port?: number;
	/** The machine address that the port is published on, or undefined for all addresses. */
	boundTo?: string | undefined;
	/** True if the port is published on an IPv4 address, so that ::1 doesn't reach it. */
	isIpv4Only?: boolean;
}

export interface FlowEnd {
	host: Host;
	/** The name of the network interface, such as 'eth0' or 'lo'. */
	card: string;
	address: string;
	port: number;
	inside?: BridgedEndpoint | undefined;
}

/** The protocol and endpoints that the packets of one connection have on the wire. */
export interface Flow {
	protocol: 'tcp' | 'udp' | 'icmp' | 'esp';
	/** Identifies the traffic: a listener key such as 'tcp/80', or a message protocol such as 'raft'. */
	key: string;
	client: FlowEnd;
	server: FlowEnd;
	/** The client container's address, for tunnelled traffic. */
	seenAs?: string | undefined;
	/** Set if the client is a container: its network namespace, and the address that it dialled before NAT. */
	origin?: { namespace: string; dialled: string } | undefined;
}

export interface Packet {
	flow: Flow;
	/** True if the packet goes from the server to the client. */
	isReply?: boolean;
	/** True for the first packet of a flow. */
	isNew?: boolean;
	/**
	 * The TCP flags in tcpdump's notation, such as 'S.' or 'P.'. For tunnelled traffic, these are the inner packet's
	 * flags.
	 */
	flags?: string;
	/** The payload size, if known. */
	bytes?: number;
}

/**
 * A packet capture callback. Like tcpdump, it sees outgoing packets after the firewall, and incoming packets before it.
 */
export type Tap = (packet: Packet, direction: 'in' | 'out') => void;

/** The default Ethernet MTU, in bytes. */
export const DEFAULT_MTU = 1500;

export const hostInterfaces = ({ publicAddress, address }: Host): [name: string, address: string][] =>
	(publicAddress ? [publicAddress, address] : [address]).map((one, i) => [`eth${i}`, one]);

export const isVxlan = (key: string): boolean => key.startsWith('vxlan/');

/** Extracts the container's address from a key such as 'vxlan/10.0.0.5:80'. */
export const tunnelledAddress = memoized((key: string): string => key.split(/[/:]/)[1]!);

/** Returns the number at the end of a string, such as a port or an address's last octet, or 0 if there is none. */
export const lastNumberIn = memoized((text: string): number => Number(/(?<!\d)\d+$/.exec(text)));

/**
 * Returns the protocol and port on the wire for a flow's key. Swarm uses 7946 for gossip, 4789 for overlay data, and
 * 2377 for management traffic.
 */
export const portOf = memoized((key: string): readonly [Flow['protocol'], number] => {
	if (/^(tcp|udp)\//.test(key)) return [key.slice(0, 3) as 'tcp' | 'udp', Number(key.slice(4))];
	if (isVxlan(key)) return ['udp', 4789];
	if (key.endsWith('icmp')) return ['icmp', 0];
	if (key.includes(':')) return [key.includes('udp/') ? 'udp' : 'tcp', lastNumberIn(key)];
	return key === 'gossip' ? ['udp', 7946] : ['tcp', 2377];
});

/**
 * Returns a packet's sender and receiver. VXLAN replies don't swap the ports, because both ends send to the tunnel
 * port.
 */
export function endsOf({ flow: { client, server, key }, isReply }: Packet): [FlowEnd, FlowEnd] {
	if (!isReply) return [client, server];
	if (!isVxlan(key)) return [server, client];
	return [
		{ ...server, port: client.port },
		{ ...client, port: server.port }
	];
}

/**
 * Passes a packet through the firewalls of both machines.
 * @param isSent false for a dry run, which doesn't affect counters or captures
 * @returns the rule that blocks the packet, if any
 */
export function filterPacket(packet: Packet, isSent: boolean): Rule | undefined {
	const { protocol, key, client, server } = packet.flow;
	if (!client.host.inspectsPackets && !server.host.inspectsPackets) return undefined;
	const [from, to] = endsOf(packet);
	const isLocal = from.host === to.host;
	const isReply = packet.isReply && !isVxlan(key);
	const header: Header = {
		protocol,
		source: from.address,
		destination: to.address,
		sport: from.port,
		dport: to.port,
		in: '',
		out: '',
		ctstate: packet.isNew || isVxlan(key) ? 'NEW' : 'ESTABLISHED',
		ctdir: isReply ? 'REPLY' : 'ORIGINAL',
		ctorigdst: (isReply ? from : to).address,
		ctorigdstport: server.port
	};
	const evaluate = ({ host }: FlowEnd, chain: string, own: Partial<Header>): Rule | undefined => {
		// Traffic between containers on the same machine isn't filtered.
		if (isLocal && key.includes(':')) return undefined;
		const pass = (more?: Partial<Header>): Rule | undefined =>
			host.firewall.evaluate(chain, { ...header, ...own, ...more }, isSent ? (packet.bytes ?? 0) : undefined);
		// An ESP packet passes through the firewall a second time, as unencrypted UDP.
		return pass() ?? (protocol === 'esp' ? pass({ protocol: 'udp' }) : undefined);
	};
	const [source, target] = [from.inside, to.inside];
	const behindSender = source && { in: source.card, source: source.address, sport: source.port ?? from.port };
	const behindReceiver = target && { out: target.card, destination: target.address, dport: target.port ?? to.port };
	const [leaving, arriving] = [source ? 'FORWARD' : 'OUTPUT', target ? 'FORWARD' : 'INPUT'];
	const isBridged = isLocal && (source ?? target);
	const blockedBy = isBridged
		? evaluate(from, source ? arriving : leaving, { ...behindSender, ...behindReceiver })
		: evaluate(from, leaving, { out: from.card, ...behindSender });
	if (blockedBy) return blockedBy;
	if (isSent) {
		if (!isLocal) for (const tap of from.host.taps) tap(packet, 'out');
		for (const tap of to.host.taps) tap(packet, 'in');
	}
	return isBridged ? undefined : evaluate(to, arriving, { in: to.card, ...behindReceiver });
}
