import { endsOf, isVxlan, DEFAULT_MTU, type Packet } from '../../sim/net/packet.ts';
import { isPublicAddress } from '../../sim/net/uplink.ts';
import { OVERHEAD } from '../../engine/networks/network-options.ts';

/** Header sizes in bytes, including the IP header and TCP's timestamp option. */
const HEADERS = { tcp: 52, icmp: 28 };

export interface Mtus {
	/** Returns the MTU of a machine's link to the private network. */
	ofLink(machine: string): number;
	/** Returns the MTU of the container interface with the given address. */
	ofContainer(machine: string, address: string): number | undefined;
}

/**
 * True if the packet fits the link's MTU. Larger packets are dropped silently. Plain TCP always fits, because the link
 * clamps its MSS, but TCP inside VXLAN isn't clamped.
 */
export function fitsMtu(packet: Packet, mtus: Mtus): boolean {
	const { key, protocol, server } = packet.flow;
	const [from, to] = endsOf(packet);
	if (from.host === to.host || protocol === 'tcp' || isPublicAddress(to.address)) return true;
	let size = (packet.bytes ?? 0) + HEADERS[key.endsWith('icmp') ? 'icmp' : 'tcp'];
	const limit = Math.min(mtus.ofLink(from.host.name), mtus.ofLink(to.host.name));
	if (isVxlan(key)) {
		const overhead = OVERHEAD.vxlan + (protocol === 'esp' ? OVERHEAD.encrypted : 0);
		if (size + overhead <= limit) return true;
		size = Math.min(size, mtus.ofContainer(server.host.name, key.split(/[/:]/)[1]!) ?? 0) + overhead;
	}
	// Packets never exceed the sending interface's MTU, because the kernel makes containers reduce their packet size.
	return Math.min(size, from.host.mtus.get(from.card) ?? DEFAULT_MTU) <= limit;
}
