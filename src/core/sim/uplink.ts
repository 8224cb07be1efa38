import { isDottedQuad } from './ip-address.ts';
import type { Connection } from './net.ts';
import type { Process } from './process.ts';

/** A computer somewhere on the internet. */
export interface DistantHost {
	/** How long a packet takes to it from the cluster's router, in virtual milliseconds. */
	distanceMs: number;
	/** Routers on the way back, each of which takes one off a packet's time to live. */
	hops: number;
	/** By port. Firewalls drop what comes in on any other. */
	ports: Readonly<Record<number, (connection: Connection) => Process<number>>>;
}

/** The internet: `core/internet`. */
export interface Internet {
	/** Addresses of a name; empty when it doesn't exist. */
	addressesOf(name: string): readonly string[];
	/** The name that belongs to an address, if its owner has published one. */
	nameOf(address: string): string | undefined;
	/** @param nowMs reads the clock, in milliseconds since 1970 */
	hostAt(address: string, nowMs: () => number): DistantHost;
}

/** What a name server can say: addresses (none: the name doesn't exist), a failure, or nothing at all. */
export type Lookup = readonly string[] | 'failure' | 'no answer';

/** The cluster's connection to the internet. */
export class Uplink {
	isUp = true;

	constructor(readonly internet: Internet) {}
}

/** Whether a name may be one of the internet's. Those of machines, services and networks at home aren't. */
export function mayBePublic(name: string): boolean {
	return (
		/^([a-z\d]([\w-]*[a-z\d])?\.)+[a-z][a-z\d-]*[a-z\d]\.?$/i.test(name) &&
		!/\.(example|home|internal|invalid|lan|local|localhost|test)\.?$/i.test(name)
	);
}

/** Whether routers of the internet know the way to an address. Source: RFC 6890. */
export function isPublicAddress(address: string): boolean {
	const [a = 0, b = 0] = address.split('.').map(Number);
	const isPrivate = a === 10 || (a === 172 && b >= 16 && b < 32) || (a === 192 && b === 168);
	const isReserved = a === 0 || a === 127 || (a === 169 && b === 254) || (a === 100 && b >= 64 && b < 128) || a >= 224;
	return isDottedQuad(address) && !isPrivate && !isReserved;
}
