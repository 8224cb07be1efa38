import type { NetworkMark, NetworksViewModel } from '../../../../core/view/networks.ts';
import type { Extent } from '../layout/boxes.ts';

const MAX_ZOOM = 1.4;
/** The width, in px, of a column in which a container's name and address share a line. */
const COLUMN = 200;
/** Generous heights in px, because the browser lays this diagram out, and a measured zoom would feed back on itself. */
const HEIGHT = { heads: 50, network: 56, service: 22, container: 24 };

/** Returns the factor by which the Networks diagram can grow on the stage. */
export function networksZoom(
	{ nodes, networks }: NetworksViewModel,
	bridges: readonly Pick<NetworkMark, 'attached'>[],
	space: Extent
): number {
	const heightOf = ({ attached }: Pick<NetworkMark, 'attached'>): number =>
		HEIGHT.network + HEIGHT.container * Math.max(0, ...Object.values(attached).map(({ length }) => length));
	const services = networks.flatMap((network) => network.services).length;
	const height = [...networks, ...bridges].reduce(
		(sum, one) => sum + heightOf(one),
		HEIGHT.heads + services * HEIGHT.service
	);
	const zoom = Math.min(MAX_ZOOM, space.height / height, space.width / (nodes.length * COLUMN));
	return Math.max(1, Math.floor(zoom * 10) / 10);
}
