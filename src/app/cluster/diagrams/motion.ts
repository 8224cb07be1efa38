import { easeCubicIn, easeCubicInOut, easeCubicOut, interpolateNumber } from 'd3';
import { tween } from './tween.ts';

/** Animation durations, in real ms. `mark` matches the CSS variable --t-mark. */
export const TIMES = { mark: 240, cut: 320, hop: 420, max: 600 } as const;

export const EASE = { out: easeCubicOut, in: easeCubicIn, inOut: easeCubicInOut } as const;

export interface Point {
	x: number;
	y: number;
}

interface Glide extends Point {
	moves: boolean;
	ms?: number;
}

/** Svelte action that positions an element, and slides it whenever the position changes. */
export function glide(element: SVGElement, place: Glide) {
	let current: Point = { x: place.x, y: place.y };
	let target: Point = current;
	let stop = (): void => {};
	const put = (): void => element.setAttribute('transform', translate(current));
	put();
	return {
		update(next: Glide) {
			if (next.x === target.x && next.y === target.y) {
				if (!next.moves) {
					stop();
					current = target;
				}
				put();
				return;
			}
			target = { x: next.x, y: next.y };
			if (!next.moves) {
				stop();
				current = target;
				put();
				return;
			}
			const [x, y] = [interpolateNumber(current.x, target.x), interpolateNumber(current.y, target.y)];
			// Svelte has already rendered the new position, so restore the old position until the animation starts.
			put();
			stop();
			stop = tween({
				ms: next.ms ?? TIMES.cut,
				ease: EASE.inOut,
				step(t) {
					current = { x: x(t), y: y(t) };
					put();
				}
			});
		},
		destroy: () => stop()
	};
}

export function translate({ x, y }: Point): string {
	return `translate(${round(x)} ${round(y)})`;
}

export function round(n: number): number {
	return Math.round(n * 100) / 100;
}

/** Svelte action that fades a new element in while moving it up by 4 px. */
export function appear(element: SVGElement, { moves, delay = 0 }: { moves: boolean; delay?: number }) {
	if (!moves) return;
	const step = (t: number): void => {
		element.style.opacity = t === 1 ? '' : String(t);
		element.style.translate = t === 1 ? '' : `0 ${round(4 * (1 - t))}px`;
	};
	step(0);
	tween({ delay, ms: TIMES.mark, ease: EASE.out, step });
}

/** Svelte transition that fades an element out. */
export function leave(_: Element, { moves }: { moves: boolean }) {
	return { duration: moves ? TIMES.mark : 0, easing: EASE.in, css: (t: number) => `opacity: ${t}` };
}

/** Svelte action that reveals a path gradually, from start to end. The path must have pathLength="1". */
export function draw(
	element: SVGElement,
	{ moves, delay = 0, ms = TIMES.hop }: { moves: boolean; delay?: number; ms?: number }
) {
	if (!moves) return;
	element.setAttribute('stroke-dasharray', '1 1');
	const step = (t: number): void => element.setAttribute('stroke-dashoffset', String(1 - t));
	step(0);
	tween({
		delay,
		ms,
		ease: EASE.inOut,
		step,
		onend() {
			element.removeAttribute('stroke-dasharray');
			element.removeAttribute('stroke-dashoffset');
		}
	});
}

/**
 * Svelte action that outlines an element for two seconds when `key` changes. Replaces animations for users who prefer
 * reduced motion.
 */
export function outlineChange(element: SVGElement, options: { key: string; reduced: boolean }) {
	let { key } = options;
	let timer: ReturnType<typeof setTimeout> | undefined;
	return {
		update(next: { key: string; reduced: boolean }) {
			if (next.key === key) return;
			key = next.key;
			if (!next.reduced) return;
			// Not a class, because Svelte rewrites that attribute whenever one of the element's own classes changes.
			element.setAttribute('data-changed', '');
			clearTimeout(timer);
			timer = setTimeout(() => element.removeAttribute('data-changed'), 2000);
		},
		destroy: () => clearTimeout(timer)
	};
}
