import { createRng } from '../sim/rng.ts';
import { TOP_LEVEL_DOMAINS } from './top-level-domains.ts';

/** The real addresses of well-known public DNS servers. Sources: the operators' websites. */
const KNOWN: Readonly<Record<string, readonly string[]>> = {
	'dns.google': ['8.8.8.8', '8.8.4.4'],
	'one.one.one.one': ['1.1.1.1', '1.0.0.1'],
	'dns.quad9.net': ['9.9.9.9', '149.112.112.112'],
	'resolver1.opendns.com': ['208.67.222.222'],
	'resolver2.opendns.com': ['208.67.220.220'],
	'public1.114dns.com': ['114.114.114.114'],
	'public1.alidns.com': ['223.5.5.5', '223.6.6.6']
};

/** The /16 prefixes of large hosting providers, used to generate realistic addresses. */
const PROVIDERS = ['3.160', '13.225', '18.164', '23.215', '34.117', '52.85', '104.18', '151.101', '172.67', '199.232'];

/**
 * Resolves a public name. Every name under a real top-level domain exists, and its address depends only on the name.
 */
export function addressesOf(name: string): readonly string[] {
	const labels = name.split('.');
	if (labels.length < 2 || !TOP_LEVEL_DOMAINS.has(labels.at(-1)!)) return [];
	const known = KNOWN[name];
	if (known) return known;
	const rng = createRng(`address of ${name}`);
	return [`${PROVIDERS[rng.int(PROVIDERS.length)]!}.${rng.int(256)}.${1 + rng.int(254)}`];
}

/** Performs a reverse lookup. Only the well-known DNS servers have a reverse record. */
export function nameOf(address: string): string | undefined {
	return Object.keys(KNOWN).find((name) => KNOWN[name]!.includes(address));
}

/** Returns the latency and hop count to an address. The well-known DNS servers are closer, because they use anycast. */
export function distanceOf(address: string): { distanceMs: number; hops: number } {
	const rng = createRng(`distance of ${address}`);
	const isNear = nameOf(address) !== undefined;
	return isNear
		? { distanceMs: rng.between(3, 7), hops: 6 + rng.int(4) }
		: { distanceMs: rng.between(5, 45), hops: 8 + rng.int(8) };
}
