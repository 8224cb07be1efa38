import { interpolateObject } from 'd3';
import type { Point } from '../motion.ts';

export interface Extent {
	width: number;
	height: number;
}

/** A rectangle whose top left corner is at `x`, `y`. */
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

/**
 * Returns the first of `spots` where a box of the given size overlaps nothing in `taken`, and adds that box to `taken`.
 * Returns undefined if no spot is free.
 */
export function takeSpot(spots: readonly Point[], mark: Extent, taken: Box[]): Point | undefined {
	const spot = spots.find((one) => !taken.some((box) => overlap(boxAround(one, mark), box)));
	if (spot) taken.push(boxAround(spot, mark));
	return spot;
}
