import { line, nice, scalePoint, ticks } from 'd3';
import type { Summary } from '../../../../core/lesson/experiment/summary.ts';

export interface PlotMark {
	/** The data point's value on the x axis. */
	x: number;
	series: number;
	at: { x: number; y: number };
	/** The y coordinates of the minimum (`from`) and maximum (`to`) over all runs. */
	from: number;
	to: number;
}

export interface PlotLayout {
	width: number;
	height: number;
	inner: { left: number; right: number; top: number; bottom: number };
	/** The labels of the x axis. They alternate between two lines if they'd touch on one. */
	xs: { text: string; at: number; y: number }[];
	ys: { value: number; at: number }[];
	marks: PlotMark[];
	/** One SVG path per series, connecting its medians. */
	lines: string[];
}

const MARGIN = { left: 46, right: 12, top: 26, bottom: 42 };
/** Horizontal offset, in pixels, between two series at the same x value. */
const SERIES_OFFSET = 14;
/** The x axis's labels, in pixels. They only have digits and signs, so a generous width per character will do. */
const TICK = { character: 7.5, gap: 6, baseline: 16, line: 13 };

/** Computes a plot's layout. The x values are evenly spaced, and the y axis starts at 0. */
export function plotLayout(
	{ places, most }: Summary,
	width: number,
	height: number,
	labelOf: (x: number) => string
): PlotLayout {
	const [left, right] = [MARGIN.left, width - MARGIN.right];
	const across = scalePoint<number>()
		.domain(places.map(({ x }) => x))
		.range([left, right])
		.padding(0.5);
	const isCrowded = places.some(({ x }) => labelOf(x).length * TICK.character + TICK.gap > across.step());
	const stagger = isCrowded ? TICK.line : 0;
	const inner = { left, right, top: MARGIN.top, bottom: height - MARGIN.bottom - stagger };
	const [least, top] = nice(0, most, 4);
	const up = (value: number): number =>
		inner.bottom + ((inner.top - inner.bottom) * (value - least)) / (top - least || 1);
	const kinds = Math.max(0, ...places.map(({ spreads }) => spreads.length));
	const marks = places.flatMap(({ x, spreads }) =>
		spreads.map((spread, series): PlotMark => ({
			x,
			series,
			at: { x: across(x)! + (series - (kinds - 1) / 2) * SERIES_OFFSET, y: up(spread.median) },
			from: up(spread.least),
			to: up(spread.most)
		}))
	);
	const path = line<PlotMark>(
		({ at }) => at.x,
		({ at }) => at.y
	);
	return {
		width,
		height,
		inner,
		xs: places.map(({ x }, i) => ({
			text: labelOf(x),
			at: across(x)!,
			y: inner.bottom + TICK.baseline + (i % 2) * stagger
		})),
		ys: ticks(least, top, 4)
			.filter(Number.isInteger)
			.map((value) => ({ value, at: up(value) })),
		marks,
		lines: Array.from({ length: kinds }, (_, series) => path(marks.filter((mark) => mark.series === series)) ?? '')
	};
}
