import type { Net } from '../../sim/net/net.ts';

/** The TCP port for cluster management traffic. */
export const SWARM_PORT = 2377;

/** Strips the port, if any, from a 'host:port' address. */
export function hostOf(addr: string): string {
	const colon = addr.lastIndexOf(':');
	return colon < 0 ? addr : addr.slice(0, colon);
}

export function withPort(addr: string, port = SWARM_PORT): string {
	return addr.includes(':') ? addr : `${addr}:${port}`;
}

/** Returns the name of the machine at an address, or '' if there is none. */
export function machineAt(net: Net, addr: string, from?: string): string {
	return net.find(hostOf(addr), from)?.machine ?? '';
}
