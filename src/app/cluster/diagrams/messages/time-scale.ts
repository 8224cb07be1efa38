import { scaleLinear } from 'd3';

/** An interval without messages that is too long to draw to scale. */
export interface Gap {
	y: number;
	height: number;
	ms: number;
}

/** Maps between times and y coordinates. Long intervals without messages are compressed. */
export interface TimeScale {
	height: number;
	gaps: Gap[];
	yOf(t: number): number;
	timeAt(y: number): number;
}

/** Zoom levels, in pixels per millisecond. One screen covers about 60 s at the first level, and 10 ms at the last. */
export const ZOOMS: readonly number[] = [0.008, 0.03, 0.1, 0.3, 1, 3, 12, 40];
/** Default index into `ZOOMS`. At this level, a typical message latency of 1 ms gives the arrow a visible slope. */
export const DEFAULT_ZOOM = 6;

const MARGIN = 18;
const LONGEST = 64;
const GAP = 34;
/** The longest latency on a healthy network. Compressing it would draw a slow message flatter than a fast one. */
const LATENCY_MS = 2;

/**
 * Builds the diagram's vertical time scale.
 * @param moments the times at which messages are sent or received
 */
export function timeScale(moments: readonly number[], pixelsPerMs: number): TimeScale {
	const times = [...new Set(moments)].sort((a, b) => a - b);
	const ys: number[] = [];
	const gaps: Gap[] = [];
	let y = MARGIN;
	for (const [i, time] of times.entries()) {
		const ms = i === 0 ? 0 : time - times[i - 1]!;
		const isGap = ms > LATENCY_MS && ms * pixelsPerMs > LONGEST;
		if (isGap) gaps.push({ y, height: GAP, ms });
		y += isGap ? GAP : ms * pixelsPerMs;
		ys.push(y);
	}
	// Add a point at each end, so that times outside the range are extrapolated at the normal scale.
	const scale = scaleLinear(
		[(times[0] ?? 0) - 1, ...times, (times.at(-1) ?? 0) + 1],
		[MARGIN - pixelsPerMs, ...ys, y + pixelsPerMs]
	);
	return { height: y + MARGIN, gaps, yOf: (t) => (times.length > 0 ? scale(t) : 0), timeAt: (at) => scale.invert(at) };
}

/** Returns the positions of the time labels: one after each gap, and then one every `TICK` pixels. */
export function ticksOf({ gaps, height, timeAt }: TimeScale): { y: number; t: number }[] {
	const starts = [MARGIN, ...gaps.map((gap) => gap.y + gap.height)];
	return starts.flatMap((start, i) => {
		const end = gaps[i]?.y ?? height - MARGIN;
		const count = 1 + Math.floor(Math.max(0, end - start - TICK / 2) / TICK);
		return Array.from({ length: count }, (_, n) => ({ y: start + n * TICK, t: timeAt(start + n * TICK) }));
	});
}

const TICK = 96;

/** Returns a round duration and its height in px, for the scale bar next to the zoom buttons. */
export function scaleBar(pixelsPerMs: number): { ms: number; height: number } {
	const min = 16 / pixelsPerMs;
	const power = 10 ** Math.floor(Math.log10(min));
	const ms = [1, 2, 5, 10].map((n) => n * power).find((n) => n >= min * 0.999)!;
	return { ms: Math.max(1, Math.round(ms)), height: Math.max(1, Math.round(ms)) * pixelsPerMs };
}
