import { max, min, pointRadial, range, scaleLinear } from 'd3';
import type { Point } from '../motion.ts';
import { boxAround, type Box } from '../layout/boxes.ts';

/** The dimensions of a ring of managers, in px. */
export interface RingSize {
	/** Distance from the centre of a manager's hexagon to its corners. */
	radius: number;
	/**
	 * Minimum vertical distance between the top and bottom managers. The ring grows taller if the managers would overlap.
	 */
	depth: number;
	/** Minimum gap between two managers. */
	minGap: number;
}

export interface ManagerPosition extends Point {
	/** The area for a one-line label above or below the manager. Its height is 0 in thumbnails. */
	label: Box;
}

/** Margin around a manager's hexagon, in px, for the election timer or the leader's second outline. */
const RIM = 8;
const LABEL = 18;

/**
 * Places managers clockwise on a wide ellipse. Their labels go outside the ellipse, where no link crosses them.
 * @param area the top left corner and width of the available space
 */
export function placeRing(
	count: number,
	area: Omit<Box, 'height'>,
	size: RingSize,
	hasLabels: boolean
): { managers: ManagerPosition[]; height: number } {
	if (count === 0) return { managers: [], height: 0 };
	const rim = size.radius + (hasLabels ? RIM : RIM / 2);
	const line = hasLabels ? LABEL : 0;
	const spots = onEllipse(count, area.width, size, rim, hasLabels) ?? inRows(count, area.width, rim, line);
	const top = area.y + rim + (spots.some(({ isUpper }) => isUpper) ? line : 0);
	const placed = spots.map(({ x, y, isUpper }) => ({
		x: area.x + area.width / 2 + x,
		y: top + y,
		labelY: top + y + (isUpper ? -1 : 1) * (rim + line / 2)
	}));
	const managers = placed.map(({ x, y, labelY }, i) => {
		const reaches = placed
			.filter((_, other) => other !== i)
			.map((other) => {
				const apart = Math.abs(other.x - x);
				const toLabel = Math.abs(other.labelY - labelY) < line ? apart / 2 : Infinity;
				return Math.min(toLabel, Math.abs(other.y - labelY) < rim + line / 3 ? apart - 0.87 * rim : Infinity);
			});
		const reach = Math.min(x - area.x, area.x + area.width - x, ...reaches) - 3;
		return { x, y, label: boxAround({ x, y: labelY }, { width: Math.max(0, 2 * reach), height: line }) };
	});
	return { managers, height: Math.max(...placed.map(({ y }) => y)) + rim + line - area.y };
}

/** A manager's position, relative to the top centre of the ring. */
interface Spot extends Point {
	/** True if the manager's label goes above it instead of below. */
	isUpper: boolean;
}

/** Returns positions for `count` managers on an ellipse, or undefined if they don't fit into `width`. */
function onEllipse(count: number, width: number, size: RingSize, rim: number, hasLabels: boolean): Spot[] | undefined {
	if (count === 1) return [{ x: 0, y: 0, isUpper: false }];
	// With an even number of managers, rotate the ring so that two are at the top, which makes it flatter.
	const circle = range(count).map((i) => pointRadial((Math.PI * (2 * i - (count % 2 === 0 ? 1 : 0))) / count, 1));
	const margin = Math.max(rim + 2, !hasLabels ? 0 : count <= 4 ? Math.min(90, width / 4) : 52);
	const reach = Math.min(width / 2 - margin, size.radius * (count + 1.5));
	const xOf = scaleLinear([0, max(circle, ([x]) => x)!], [0, reach]);
	const heights = [min(circle, ([, y]) => y)!, max(circle, ([, y]) => y)!];
	for (let depth = size.depth; depth <= count * 2 * rim + size.depth; depth += 2) {
		const yOf = scaleLinear(heights, [0, count === 2 ? 0 : depth]);
		const spots = circle.map(([x, y]) => ({ x: xOf(x), y: yOf(y), isUpper: count > 2 && y < 0.01 }));
		if (areApart(spots, rim, size.minGap)) return spots;
	}
	return undefined;
}

/**
 * Returns true if no two managers are too close together. Managers in the same row may be closer, because the hexagons
 * are taller than they're wide.
 */
function areApart(spots: readonly Point[], rim: number, minGap: number): boolean {
	return spots.every((a, i) =>
		spots.slice(i + 1).every((b) => {
			const isLevel = Math.abs(a.y - b.y) < 1;
			return Math.hypot(a.x - b.x, a.y - b.y) >= (isLevel ? 1.74 * rim : 2 * rim + minGap);
		})
	);
}

function inRows(count: number, width: number, rim: number, line: number): Spot[] {
	const columns = Math.max(1, Math.floor(width / (2 * rim + line)));
	return Array.from({ length: count }, (_, i) => {
		const row = Math.floor(i / columns);
		const inRow = Math.min(columns, count - row * columns);
		return { x: (((i % columns) - (inRow - 1) / 2) * width) / columns, y: row * (2 * rim + line), isUpper: false };
	});
}
