// Lays out the wires between the panel and the machines.
import { interpolateNumber, range } from 'd3';
import { between } from '../layout/boxes.ts';
import { curved, straight } from '../layout/paths.ts';
import type { Point } from '../motion.ts';
import type { PlacedRow } from './row-layout.ts';
import { BUS } from '../rows/frame.ts';

export interface Wire {
	key: string;
	d: string;
	/** Points along the wire, from the panel to the machine. */
	route: Point[];
	look: 'up' | 'silent' | 'broken' | 'busy' | 'lost';
	isDim: boolean;
	/** Where the wire is broken. */
	cross: Point | undefined;
	/** The tip of the arrow, and 1 if it points to the machine or -1 if it points to the panel. */
	tip: (Point & { way: 1 | -1 }) | undefined;
}

const CROSS_FROM_ROW = 7;
/** The share of a wire that is before a fault in the network. Nearer to the panel, the wires are too close together. */
const NETWORK_FAULT_AT = 0.62;
const SAMPLES = 12;

/**
 * Returns a machine's wire, if it has one.
 * @param hub where the wires leave the panel
 * @param busY the height at which a wire passes earlier columns. Undefined if there's only one column, which has curves.
 */
export function wireOf(row: PlacedRow, hub: Point, busY: number | undefined): Wire | undefined {
	const {
		key,
		scene: {
			node: { link },
			traffic,
			emphasis
		}
	} = row;
	if (link === 'none' && !traffic) return undefined;
	const end = { x: row.x, y: row.y + row.height / 2 };
	const route =
		busY === undefined ? range(SAMPLES + 1).map((i) => onCurve(hub, end, i / SAMPLES)) : alongBus(hub, end, busY);
	const isBroken = link === 'machine' || link === 'network' || traffic === 'lost';
	const isOnTheWay = link !== 'machine' && busY === undefined;
	const way = traffic === 'to machine' ? 1 : -1;
	return {
		key,
		d: busY === undefined ? curved([hub, end])! : straight(route)!,
		route,
		look: traffic === 'lost' ? 'lost' : isBroken ? 'broken' : traffic ? 'busy' : link === 'up' ? 'up' : 'silent',
		isDim: emphasis === 'dim',
		cross: !isBroken
			? undefined
			: isOnTheWay
				? onCurve(hub, end, NETWORK_FAULT_AT)
				: { ...end, x: end.x - CROSS_FROM_ROW },
		tip: traffic && !isBroken ? { ...(way === 1 ? end : hub), way } : undefined
	};
}

/** Returns a point of the curve that `curved` draws, whose control points are halfway between its ends. */
function onCurve(from: Point, to: Point, t: number): Point {
	const across = 1.5 * t * (1 - t) + t ** 3;
	return { x: interpolateNumber(from.x, to.x)(across), y: between(from, to, t * t * (3 - 2 * t)).y };
}

function alongBus(hub: Point, end: Point, busY: number): Point[] {
	const [first, own] = [hub.x + BUS.gap / 4, end.x - (BUS.gap * 3) / 4];
	const detour =
		own > first + 1
			? [
					{ x: first, y: busY },
					{ x: own, y: busY }
				]
			: [];
	return [hub, { x: first, y: hub.y }, ...detour, { x: own, y: end.y }, end];
}
