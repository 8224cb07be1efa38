import type { Net } from './net.ts';
import {
	isVxlan,
	lastNumberIn,
	portOf,
	tunnelledAddress,
	type Flow,
	type FlowEnd,
	type BridgedEndpoint
} from './packet.ts';
import { isPublicAddress } from './uplink.ts';
import type { RouteOptions } from './connection.ts';
import { Host } from './host.ts';

/** Linux's default range of client ports is 32768 to 60999 (net.ipv4.ip_local_port_range). */
const FIRST_EPHEMERAL_PORT = 32768;
const EPHEMERAL_PORT_COUNT = 28232;
/** Offsets client ports by the last octet of the host's address, so that hosts use different parts of the range. */
const PORT_STRIDE_PER_HOST = 4057;
/** The gap between the client ports of consecutive connections. */
const PORT_STRIDE_PER_CONNECTION = 14;

/** Picks a realistic client port without drawing a random number, so that probing a firewall can't affect a run. */
function ephemeralPort(address: string, serial: number): number {
	const offset = lastNumberIn(address) * PORT_STRIDE_PER_HOST + serial * PORT_STRIDE_PER_CONNECTION;
	return FIRST_EPHEMERAL_PORT + (offset % EPHEMERAL_PORT_COUNT);
}

/** Implements `Net.flow`. */
export function createFlow(
	net: Net,
	from: string,
	to: string,
	key: string,
	{ address, inside, seenAs, origin }: RouteOptions,
	serial: number
): Flow {
	const a = net.hosts.get(from) ?? new Host(from, from, true);
	const b = net.hosts.get(to) ?? new Host(to, to, true);
	const isPublic = address === undefined ? a.isOutside || b.isOutside : isPublicAddress(address);
	const end = (host: Host, port: number, behind: BridgedEndpoint | undefined): FlowEnd => ({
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
	const ownPort = ephemeralPort(a.address, serial);
	return {
		protocol: isVxlan(key) && b.isEncrypted?.(tunnelledAddress(key)) ? 'esp' : protocol,
		key,
		client: end(a, key === 'gossip' ? port : ownPort, inside),
		server: end(b, isVxlan(key) ? net.tunnelPort : port, isForwarded ? behind : undefined),
		seenAs,
		origin
	};
}
