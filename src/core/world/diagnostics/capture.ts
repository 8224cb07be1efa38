import { isInSubnet } from '../../sim/ip-address.ts';
import { endsOf, filter, type Flow, type Packet } from '../../sim/packet.ts';
import type { NetworkInterface } from '../../sim/sys.ts';

export interface End {
	address: string;
	port: number;
}

/** A packet as one interface has it. */
export interface Frame {
	card: string;
	direction: 'in' | 'out';
	protocol: Flow['protocol'];
	source: End;
	destination: End;
	packet: Packet;
	/** What a tunnel carries. */
	inner?: Frame;
}

/** From where somebody looks at a machine's packets. */
export interface Viewpoint {
	cards: readonly NetworkInterface[];
	/** The ID of the container whose network namespace it is; undefined for the machine's own. */
	namespace: string | undefined;
	addressOf(machine: string): string;
}

/** A packet that a machine's tap has seen, on each interface that it passes in one namespace. */
export function framesOf(packet: Packet, direction: 'in' | 'out', view: Viewpoint): Frame[] {
	const { flow, isReply = false } = packet;
	const { client, server, origin } = flow;
	const [, wire, address = '', port = ''] = /^(vxlan|bridge|lo)\/(.*):(.*)$/.exec(flow.key) ?? [];
	const protocol = !wire ? flow.protocol : port === 'icmp' ? 'icmp' : port.startsWith('udp') ? 'udp' : 'tcp';
	const target = wire ? { address, port: Number(/\d*$/.exec(port)) } : server;
	const sender = view.addressOf(flow.seenAs ?? client.address);
	const cardFor = (to: string): NetworkInterface | undefined => view.cards.find(({ subnet }) => isInSubnet(to, subnet));
	/** @param isLeaving whether requests go out through that card */
	const frame = (card: string, from: string, to: End, isLeaving: boolean): Frame => {
		const own = { address: from, port: client.port };
		const [source, destination] = isReply ? [to, own] : [own, to];
		return {
			card,
			direction: card !== 'lo' && isLeaving !== isReply ? 'out' : 'in',
			protocol,
			source,
			destination,
			packet
		};
	};

	if (view.namespace !== undefined) {
		// A container is behind its machine's firewall.
		if (direction === 'in' && filter(packet, false)) return [];
		const dialled = { address: origin?.dialled ?? '', port: target.port };
		if (wire === 'lo') return address === view.namespace ? [frame('lo', dialled.address, dialled, false)] : [];
		const leaves =
			origin?.namespace === view.namespace && (cardFor(dialled.address) ?? view.cards.find(({ gateway }) => gateway));
		const arrives = view.cards.find((card) => card.address === address);
		return [
			...(leaves ? [frame(leaves.name, leaves.address, dialled, true)] : []),
			...(arrives ? [frame(arrives.name, sender, target, false)] : [])
		];
	}
	const isLocal = client.host === server.host;
	if (wire && isLocal) {
		const bridge = wire === 'bridge' && cardFor(address);
		return bridge ? [frame(bridge.name, sender, target, true)] : [];
	}
	const [source, destination] = endsOf(packet);
	const { card } = direction === 'in' ? destination : source;
	const outer: Frame = { card, direction, protocol: flow.protocol, source, destination, packet };
	if (wire) return [{ ...outer, inner: frame(card, sender, target, true) }];
	if (!client.inside || !(isLocal || (direction === 'out') !== isReply)) return [outer];
	const bridged = frame(client.inside.card, client.inside.address, server, false);
	return isLocal ? [bridged] : isReply ? [outer, bridged] : [bridged, outer];
}
