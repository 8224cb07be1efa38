import type { ClusterView } from '../../../core/view/cluster.ts';

/** Returns true if any fault is active. This check lets the page load the fault list's code only when it's needed. */
export function isBroken({ partition, isOnline, faults, machines }: ClusterView): boolean {
	const { links, loss, ports, registry, fullDisks, clocks } = faults;
	return (
		!isOnline ||
		registry !== 'up' ||
		partition.length + links.length + ports.length + fullDisks.length + clocks.length + loss.raft + loss.call > 0 ||
		[...machines.values()].some(
			({ power, paused, daemon, swarm }) => power === 'off' || paused || daemon === 'down' || swarm === 'error'
		)
	);
}
