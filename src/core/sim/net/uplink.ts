import { isDottedQuad } from './ip-address.ts';
import type { Connection } from './connection.ts';
import type { Process } from '../process.ts';

/** A simulated host on the internet. */
export interface InternetHost {
	/** The one-way latency from the cluster's router, in virtual milliseconds. */
	distanceMs: number;
	/** The number of routers on the return path. Each of them decrements a packet's TTL. */
	hops: number;
	/** Connection handlers by TCP port. Packets to other ports are dropped. */
	ports: Readonly<Record<number, (connection: Connection) => Process<number>>>;
}

/** The simulated internet, implemented in `core/internet`. */
export interface Internet {
	/** Resolves a name. Returns an empty list if it doesn't exist. */
	addressesOf(name: string): readonly string[];
	/** Returns the reverse DNS name of an address, if any. */
	nameOf(address: string): string | undefined;
	/**
	 * Creates the host at a public address.
	 * @param nowMs returns the current time in Unix milliseconds
	 */
	hostAt(address: string, nowMs: () => number): InternetHost;
}

/** The result of a DNS lookup: the addresses (empty for NXDOMAIN), a server failure, or a timeout. */
export type LookupResult = readonly string[] | 'failure' | 'no answer';

/** The cluster's connection to the internet. */
export class Uplink {
	isUp = true;

	constructor(readonly internet: Internet) {}
}

/** Returns true if a name could exist in public DNS. Single labels and private suffixes such as .local can't. */
export function mayBePublic(name: string): boolean {
	return (
		/^([a-z\d]([\w-]*[a-z\d])?\.)+[a-z][a-z\d-]*[a-z\d]\.?$/i.test(name) &&
		!/\.(example|home|internal|invalid|lan|local|localhost|test)\.?$/i.test(name)
	);
}

/** Returns true if an IPv4 address is routable on the internet. Source: RFC 6890. */
export function isPublicAddress(address: string): boolean {
	const [a = 0, b = 0] = address.split('.').map(Number);
	const isPrivate = a === 10 || (a === 172 && b >= 16 && b < 32) || (a === 192 && b === 168);
	const isReserved = a === 0 || a === 127 || (a === 169 && b === 254) || (a === 100 && b >= 64 && b < 128) || a >= 224;
	return isDottedQuad(address) && !isPrivate && !isReserved;
}
