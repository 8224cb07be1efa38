import { interpolateNumber, piecewise } from 'd3';
import { EASE, round, TIMES, type Point } from './motion.ts';
import { tween } from './tween.ts';

/**
 * Svelte action that brings a new element to its place along a route.
 * @param route the points that the element's centre passes, the last of which is its place. Undefined for no animation.
 */
export function travel(element: SVGElement, route: Point[] | undefined) {
	if (!route) return;
	const end = route.at(-1)!;
	const xAt = piecewise(
		interpolateNumber,
		route.map(({ x }) => x - end.x)
	) as (t: number) => number;
	const yAt = piecewise(
		interpolateNumber,
		route.map(({ y }) => y - end.y)
	) as (t: number) => number;
	const step = (t: number): void => {
		element.style.translate = t === 1 ? '' : `${round(xAt(t))}px ${round(yAt(t))}px`;
	};
	step(0);
	return { destroy: tween({ ms: TIMES.max, ease: EASE.inOut, step }) };
}
