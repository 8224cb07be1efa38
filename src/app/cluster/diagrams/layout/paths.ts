import { curveBumpX, line } from 'd3';
import type { Point } from '../motion.ts';

const through = () =>
	line<Point>(
		({ x }) => x,
		({ y }) => y
	);

/** A path through points. */
export const straight = through();
/** The same in curves that are level at each point. */
export const curved = through().curve(curveBumpX);
