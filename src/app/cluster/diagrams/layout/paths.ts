import { curveBumpX, line } from 'd3';
import type { Point } from '../motion.ts';

const through = () =>
	line<Point>(
		({ x }) => x,
		({ y }) => y
	);

/** Generates an SVG path that connects points with straight lines. */
export const straight = through();
/** Generates an SVG path that connects points with curves that are horizontal at each point. */
export const curved = through().curve(curveBumpX);
