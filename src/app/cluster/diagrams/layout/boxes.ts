import { interpolateObject } from 'd3';
import type { Point } from '../motion.ts';

export interface Extent {
	width: number;
	height: number;
}

/** Its point is the upper left corner. */
export interface Box extends Point, Extent {}

export function boxAround({ x, y }: Point, { width, height }: Extent): Box {
	return { x: x - width / 2, y: y - height / 2, width, height };
}

export function between(from: Point, { x, y }: Point, share: number): Point {
	return interpolateObject(from, { x, y })(share);
}

export function overlap(a: Box, b: Box): boolean {
	return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

/** The first of `spots` at which a mark covers nothing that's `taken`. The mark is then added to `taken`. */
export function takeSpot(spots: readonly Point[], mark: Extent, taken: Box[]): Point | undefined {
	const spot = spots.find((one) => !taken.some((box) => overlap(boxAround(one, mark), box)));
	if (spot) taken.push(boxAround(spot, mark));
	return spot;
}
