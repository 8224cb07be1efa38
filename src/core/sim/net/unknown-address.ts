import { isIpAddress, isLoopback } from './ip-address.ts';
import type { Net } from './net.ts';
import { isPublicAddress } from './uplink.ts';

/** Maximum number of notes about unknown addresses, so that a network scan doesn't flood the terminal. */
const MAX_NOTES = 5;
const MAX_LISTED = 6;

/**
 * Shows the learner the machines' addresses if no machine has `address`, which was probably copied from a tutorial.
 * @param purpose 'swarm' for `swarm init` and `swarm join`, which adds a hint on how to undo the attempt
 */
export function noteUnknownAddress(net: Net, address: string, purpose?: 'swarm'): void {
	const { notes } = net.sim;
	const machines = net.all().filter((host) => !host.isOutside);
	const found = net.find(address);
	if (!isIpAddress(address) || isLoopback(address) || (found && !found.distant)) return;
	// Skip the note for containers, the router and well-known servers, which are valid destinations too.
	const isKnown = machines.some((host) => host.router === address || host.roleOf?.(address));
	if (!purpose && (isKnown || net.uplink?.internet.nameOf(address))) return;
	if (!purpose && notes.all().filter((note) => note.startsWith('Swarmlab has no machine')).length >= MAX_NOTES) return;
	const choices = machines
		.slice(0, MAX_LISTED)
		.map((host) => `${(isPublicAddress(address) && host.publicAddress) || host.address} (${host.name})`)
		.join(', ');
	notes.show(
		purpose
			? `Swarmlab has no machine with the address ${address}. If it's from a guide, use one of these instead: ${choices}. To undo this attempt first, use: docker swarm leave --force`
			: `Swarmlab has no machine with the address ${address}. If it's from a guide, use one of these instead: ${choices}`
	);
}
