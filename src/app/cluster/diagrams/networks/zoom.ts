import type { Extent } from '../layout/boxes.ts';
import { WIRING, type NodeWiring } from './wires.ts';

const MAX_ZOOM = 1.4;
/** The width, in px, that a node's column and the networks' names should keep. */
const WIDTH = { column: 150, names: 110 };
/** Generous heights in px, because the browser lays this diagram out, and a measured zoom would feed back on itself. */
const HEIGHT = { heads: 70, network: 26, line: 22, member: 28 };

/** Returns the factor by which the Networks diagram can grow on the stage. `lines` counts its lines of services and options. */
export function networksZoom(nodes: readonly NodeWiring[], networks: number, lines: number, space: Extent): number {
	const heightOf = ({ members }: NodeWiring): number =>
		members.reduce((sum, { connections }) => sum + HEIGHT.member + connections.length * WIRING.address, 0);
	const height =
		HEIGHT.heads +
		networks * (HEIGHT.network + WIRING.wire) +
		lines * HEIGHT.line +
		Math.max(0, ...nodes.map(heightOf));
	const zoom = Math.min(MAX_ZOOM, space.height / height, space.width / (nodes.length * WIDTH.column + WIDTH.names));
	return Math.max(1, Math.floor(zoom * 10) / 10);
}
