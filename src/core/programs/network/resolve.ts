import { isDottedQuad } from '../../sim/net/ip-address.ts';
import { sleep, type Process } from '../../sim/process.ts';
import type { Sys } from '../../sim/sys.ts';
import { noteUnknownAddress } from '../../sim/net/unknown-address.ts';
import { addressInHosts } from '../../formats/name-server.ts';

/** The result of resolving a host name or IP address. */
export interface Destination {
	/** The host's name in the simulated network, or undefined if no host has this address. */
	machine: string | undefined;
	address: string;
	/** All addresses that the name resolves to. */
	addresses: readonly string[];
	/** True if a real client might connect to ::1 instead of `address`. */
	mayBeIpv6?: boolean;
}

/** Tells the diagrams what a DNS tool has found. Other programs' lookups are only a step towards a request. */
export function reportLookup({ machine }: Pick<Sys, 'machine'>, host: string, found: string | readonly string[]): void {
	machine.sim.trace.emit({ type: 'dns.lookup', host, addresses: typeof found === 'string' ? [] : [...found] });
}

/** The reason why a name couldn't be resolved. */
export type ResolveError = 'unknown' | 'temporary failure' | 'wrong family' | 'timed out';

/** The message for each resolver error. The first three are from gai_strerror(3), and the timeout is from wget. */
export const RESOLVER_ERRORS: Readonly<Record<ResolveError, string>> = {
	unknown: 'Name or service not known',
	'temporary failure': 'Temporary failure in name resolution',
	'wrong family': 'Address family for hostname not supported',
	'timed out': 'Connection timed out'
};

/**
 * The resolver's defaults from resolv.conf(5). The timeout per attempt is glibc's; Alpine's musl waits half as long.
 */
const TRIES = 2;
const TIMEOUT_MS = 5000;

/**
 * Resolves a name by checking the cluster's hosts, then /etc/hosts, then DNS. Also accepts IP addresses.
 * @param limitMs The calling program's own timeout.
 */
export function* resolve(
	sys: Pick<Sys, 'machine'>,
	name: string,
	limitMs = Infinity
): Process<Destination | ResolveError> {
	const { net, hostname, hasBusybox = false } = sys.machine;
	const timeoutMs = hasBusybox ? TIMEOUT_MS / 2 : TIMEOUT_MS;
	let leftMs = limitMs;
	const isAddress = isDottedQuad(name);
	// A container can reach itself even if its own name doesn't resolve.
	const host = name === hostname && net.resolve(name).length === 0 ? undefined : net.find(name, hostname);
	if (host) {
		const address = isAddress ? name : name === 'localhost' ? '127.0.0.1' : host.address;
		return { machine: host.name, address, addresses: [address], mayBeIpv6: name === 'localhost' };
	}
	const address = isAddress ? name : addressInHosts(sys.machine.files, name);
	if (address !== undefined) {
		noteUnknownAddress(net, address);
		const isOwn = net.find(hostname)?.roleOf?.(address) === 'gateway';
		const other = net.find(address, hostname)?.name ?? (isAddress && net.isExternal(address) ? address : undefined);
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
