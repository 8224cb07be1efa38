import { isIpAddress, isOwnAddress } from './ip-address.ts';
import type { Net } from './net.ts';
import { isPublicAddress } from './uplink.ts';

/** A loop that scans a network shouldn't fill the terminal with notes. */
const MOST_NOTES = 5;
const MOST_LISTED = 6;

/**
 * Guides print the addresses of their own machines. If nothing in this world has `address`, a note lists those that work.
 * @param purpose 'swarm' for init and join, after which Docker keeps the wrong address
 */
export function noteUnknownAddress(net: Net, address: string, purpose?: 'swarm'): void {
	const { notes } = net.sim;
	const machines = net.all().filter((host) => !host.isOutside);
	const found = net.find(address);
	if (!isIpAddress(address) || isOwnAddress(address) || (found && !found.distant)) return;
	// Containers, the router and well-known servers aren't machines, but it's no mistake to connect to them.
	const isKnown = machines.some((host) => host.router === address || host.roleOf?.(address));
	if (!purpose && (isKnown || net.uplink?.internet.nameOf(address))) return;
	if (!purpose && notes.all().filter((note) => note.startsWith('Swarmlab has no machine')).length >= MOST_NOTES) return;
	const choices = machines
		.slice(0, MOST_LISTED)
		.map((host) => `${(isPublicAddress(address) && host.publicAddress) || host.address} (${host.name})`)
		.join(', ');
	notes.tell(
		purpose
			? `Swarmlab has no machine with the address ${address}. If it's from a guide, use one of these instead: ${choices}. To undo this attempt first, use: docker swarm leave --force`
			: `Swarmlab has no machine with the address ${address}. If it's from a guide, use one of these instead: ${choices}`
	);
}
