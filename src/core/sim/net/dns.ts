import type { Net } from './net.ts';
import { sleep, type Process } from '../process.ts';
import { isPublicAddress, mayBePublic, type LookupResult } from './uplink.ts';

/** The range of delays for a public DNS lookup, in virtual ms. */
const NAME_SERVER_MS: readonly [number, number] = [8, 30];

/** Implements `Net.lookup`. */
export function* lookupName(net: Net, name: string, from: string): Process<LookupResult> {
	const known = net.resolve(name, from);
	if (known.length > 0 || !net.uplink || !mayBePublic(name)) return known;
	if (!net.uplink.isUp) return 'no answer';
	const found = net.uplink.internet.addressesOf(name.toLowerCase().replace(/\.$/, ''));
	yield* sleep(Math.round(net.rng.between(...NAME_SERVER_MS)));
	return found;
}

/** Implements `Net.nameOf`. */
export function* lookupAddress(net: Net, address: string): Process<string | undefined | 'no answer'> {
	const known = net.all().find((host) => host.address === address && !host.distant);
	if (known) return known.name;
	if (!net.uplink || !isPublicAddress(address)) return undefined;
	if (!net.uplink.isUp) return 'no answer';
	return net.uplink.internet.nameOf(address);
}
