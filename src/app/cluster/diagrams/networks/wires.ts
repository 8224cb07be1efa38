import type { NetworksViewModel } from '../../../../core/view/networks.ts';

/**
 * Which line of an overlay network a machine is on: machines on the same line can reach each other. There's one line, or one
 * for each side while the network is split.
 */
export function lineOf({ sides }: Pick<NetworksViewModel, 'sides'>, machine: string): number {
	return Math.max(
		0,
		sides.findIndex((names) => names.includes(machine))
	);
}
