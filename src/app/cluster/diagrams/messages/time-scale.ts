import { scaleLinear } from 'd3';

/** A stretch without messages, too long to be drawn to scale. */
export interface Gap {
	y: number;
	height: number;
	ms: number;
}

/** Where moments are, from the top down. Between messages that are far apart, time is cut short. */
export interface TimeScale {
	height: number;
	gaps: Gap[];
	yOf(t: number): number;
	timeAt(y: number): number;
}

/** Pixels for a millisecond, from 60 s to 10 ms on a screen. */
export const ZOOMS: readonly number[] = [0.008, 0.03, 0.1, 0.3, 1, 3, 12, 40];
/** A message between two machines takes about one millisecond: its arrow can be seen to slant. */
export const USUAL_ZOOM = 6;

const MARGIN = 18;
const LONGEST = 64;
const GAP = 34;

/** @param moments at which messages are sent or arrive */
export function timeScale(moments: readonly number[], pixelsPerMs: number): TimeScale {
	const times = [...new Set(moments)].sort((a, b) => a - b);
	const ys: number[] = [];
	const gaps: Gap[] = [];
	let y = MARGIN;
	for (const [i, time] of times.entries()) {
		const ms = i === 0 ? 0 : time - times[i - 1]!;
		const isGap = ms * pixelsPerMs > LONGEST;
		if (isGap) gaps.push({ y, height: GAP, ms });
		y += isGap ? GAP : ms * pixelsPerMs;
		ys.push(y);
	}
	// Beyond the first and the last moment, time goes on to scale.
	const scale = scaleLinear(
		[(times[0] ?? 0) - 1, ...times, (times.at(-1) ?? 0) + 1],
		[MARGIN - pixelsPerMs, ...ys, y + pixelsPerMs]
	);
	return { height: y + MARGIN, gaps, yOf: (t) => (times.length > 0 ? scale(t) : 0), timeAt: (at) => scale.invert(at) };
}

/** Moments whose time is written beside the picture: after each gap, and at least every TICK pixels. */
export function ticksOf({ gaps, height, timeAt }: TimeScale): { y: number; t: number }[] {
	const starts = [MARGIN, ...gaps.map((gap) => gap.y + gap.height)];
	return starts.flatMap((start, i) => {
		const end = gaps[i]?.y ?? height - MARGIN;
		const count = 1 + Math.floor(Math.max(0, end - start - TICK / 2) / TICK);
		return Array.from({ length: count }, (_, n) => ({ y: start + n * TICK, t: timeAt(start + n * TICK) }));
	});
}

const TICK = 96;

/** A round time, and the pixels it takes, for the bar that explains the zoom. */
export function barOf(pixelsPerMs: number): { ms: number; height: number } {
	const least = 16 / pixelsPerMs;
	const power = 10 ** Math.floor(Math.log10(least));
	const ms = [1, 2, 5, 10].map((n) => n * power).find((n) => n >= least * 0.999)!;
	return { ms: Math.max(1, Math.round(ms)), height: Math.max(1, Math.round(ms)) * pixelsPerMs };
}
