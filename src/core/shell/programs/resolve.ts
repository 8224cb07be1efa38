import { isDottedQuad } from '../../sim/ip-address.ts';
import { sleep, type Process } from '../../sim/process.ts';
import type { Sys } from '../../sim/sys.ts';
import { noteUnknownAddress } from '../../sim/unknown-address.ts';
import { addressInHosts } from '../../formats/name-server.ts';

/** Where a name or an address leads. */
export interface Destination {
	/** The machine, as sim/net knows it; undefined for an address that nobody has. */
	machine: string | undefined;
	address: string;
	/** All addresses of the name. */
	addresses: readonly string[];
}

/** Why a name leads nowhere. */
export type Unresolved = 'unknown' | 'temporary failure' | 'timed out';

/** What the C library says about it (gai_strerror(3)), and wget when its own time is over. */
export const RESOLVER_ERRORS: Readonly<Record<Unresolved, string>> = {
	unknown: 'Name or service not known',
	'temporary failure': 'Temporary failure in name resolution',
	'timed out': 'Connection timed out'
};

/** A resolver asks twice (resolv.conf(5)). glibc waits this long each time, and musl, in Alpine, half as long. */
const TRIES = 2;
const TIMEOUT_MS = 5000;

/**
 * Addresses as they are; names by the net, then by /etc/hosts, then by the internet.
 * @param limitMs a program's own patience
 */
export function* resolve(
	sys: Pick<Sys, 'machine'>,
	name: string,
	limitMs = Infinity
): Process<Destination | Unresolved> {
	const { net, hostname, hasBusybox = false } = sys.machine;
	const timeoutMs = hasBusybox ? TIMEOUT_MS / 2 : TIMEOUT_MS;
	let leftMs = limitMs;
	const isAddress = isDottedQuad(name);
	const host = net.find(name, hostname);
	if (host) {
		const address = isAddress ? name : name === 'localhost' ? '127.0.0.1' : host.address;
		return { machine: host.name, address, addresses: [address] };
	}
	const address = isAddress ? name : addressInHosts(sys.machine.files, name);
	if (address !== undefined) {
		noteUnknownAddress(net, address);
		const isOwn = net.find(hostname)?.roleOf?.(address) === 'gateway';
		const other = net.find(address, hostname)?.name ?? (isAddress && net.leadsOut(address) ? address : undefined);
		return { machine: isOwn ? hostname : other, address, addresses: [address] };
	}
	for (let i = 0; i < TRIES; i++) {
		const found = yield* net.lookup(name, hostname);
		if (found === 'failure') return 'temporary failure';
		if (found !== 'no answer') {
			const [first] = found;
			return first === undefined ? 'unknown' : { machine: first, address: first, addresses: found };
		}
		yield* sleep(Math.min(leftMs, timeoutMs));
		if (leftMs <= timeoutMs) return 'timed out';
		leftMs -= timeoutMs;
	}
	return 'temporary failure';
}
