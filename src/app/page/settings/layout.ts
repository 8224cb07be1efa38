// How the page is laid out by the size of its window, and how its panes are shared out in each layout.
import type { DiagramName } from '../../../core/lesson/lesson-types.ts';
import type { ClusterShape } from '../../../core/world/cluster-shape.ts';

export type Layout = 'wide' | 'desk' | 'narrow' | 'sheet' | 'phone' | 'landscape';

/** Pixels; 0 where the layout has no such separator. */
export interface Sizes {
	lesson: number;
	peeks: number;
}

const SIZES: Readonly<Record<Layout, Sizes>> = {
	wide: { lesson: 440, peeks: 320 },
	desk: { lesson: 392, peeks: 244 },
	narrow: { lesson: 340, peeks: 0 },
	sheet: { lesson: 0, peeks: 0 },
	phone: { lesson: 0, peeks: 0 },
	landscape: { lesson: 0, peeks: 0 }
};

/** At 125 % the lesson is 520 wide. */
const DECK_LESSON = 416;

/** @param scale how much larger than usual everything is */
export function defaultSizes(layout: Layout, scale: number): Sizes {
	const { lesson, peeks } = SIZES[layout];
	return {
		lesson: scale > 1 && lesson > 0 ? DECK_LESSON * scale : lesson,
		peeks: peeks * scale
	};
}

export const isSizes = (value: unknown): value is Sizes =>
	typeof value === 'object' &&
	value !== null &&
	['lesson', 'peeks'].every((key) => Number.isFinite((value as Record<string, unknown>)[key]));

/** Pixels of a terminal's row, and of what's around its rows. */
const ROW = 18;
const AROUND_ROWS = 70;

/**
 * How high the terminal's pane is at least, unless the learner has chosen its height: 14 rows in a window that's 768 px high,
 * and 18 in one of 900 px.
 * @param shared the height that it shares with the diagram
 */
export function leastTerminal(shared: number, scale: number): number {
	const rows = Math.max(8, 14 + Math.floor((shared / scale - 720) / 33));
	return (AROUND_ROWS + rows * ROW) * scale;
}

/** Pixels of an empty diagram. */
export const LEAST_DIAGRAM = 108;

/** How high a diagram will be when its world starts, so that the terminal is in its place before the diagram has loaded. */
export function diagramAtStart(name: DiagramName | undefined, cluster: ClusterShape | undefined): number {
	if (name === 'classic') return 252;
	if (!cluster?.formed) return LEAST_DIAGRAM;
	if (name === 'raft') return cluster.machines.filter(({ role }) => role === 'manager').length > 3 ? 288 : 252;
	return name === 'networks' ? 144 : LEAST_DIAGRAM;
}

/** The lesson, the diagram and the terminal are all in view, side by side. */
export const isDesk = (layout: Layout): boolean => layout === 'wide' || layout === 'desk' || layout === 'narrow';

/** Lower than this, a diagram and a terminal don't fit above each other: one sees one of them at a time, next to the lesson. */
const LOWEST_DESK = 620;

/** @param height of the window: a phone that lies on its side is wide, and lower than anything else */
export function layoutFor(width: number, height: number): Layout {
	if (width < 640) return 'phone';
	if (height < 480 && width < 1024) return 'landscape';
	if (width < 1024 || height < LOWEST_DESK) return 'sheet';
	if (width < 1200) return 'narrow';
	return width < 1680 ? 'desk' : 'wide';
}
