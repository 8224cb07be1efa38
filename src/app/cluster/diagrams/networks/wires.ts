import type { NetworksViewModel } from '../../../../core/view/networks.ts';

/**
 * Returns the index of the side of the network partition that a machine is on, or 0 if there's no partition. Each side
 * is drawn as a separate line.
 */
export function lineOf({ sides }: Pick<NetworksViewModel, 'sides'>, machine: string): number {
	return Math.max(
		0,
		sides.findIndex((names) => names.includes(machine))
	);
}
