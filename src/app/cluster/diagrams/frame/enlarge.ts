import type { Extent } from '../layout/boxes.ts';

/** Zoom factors in tenths, which keeps the arithmetic exact. */
const NO_ZOOM = 10;
const MAX_ZOOM = 15;
/**
 * A drawing only grows again if it then fills at most this share of the height. Otherwise, it would change its size
 * whenever a task comes or goes.
 */
const REGROW_SHARE = 0.85;

interface Limits {
	/** The narrowest layout that still has all its labels, in px before zooming. */
	minWidth: number;
	/** The height of whatever is shown above and below the drawing, in px. */
	reserved?: number;
}

type Enlarge = <Layout extends Extent>(
	space: Extent & { isStage: boolean },
	limits: Limits,
	layoutAt: (width: number) => Layout
) => Layout & { zoom: number };

/**
 * Returns a function that lays out one drawing at the largest zoom at which it fits on the stage. Only the layout's
 * width shrinks with the zoom. Its height limit stays the same, so a drawing never drops details in order to grow.
 */
export function enlarger(): Enlarge {
	let before = MAX_ZOOM;
	let sizeBefore = '';
	return ({ width, height, isStage }, { minWidth, reserved = 0 }, layoutAt) => {
		if (sizeBefore !== `${width} ${height}`) before = MAX_ZOOM;
		sizeBefore = `${width} ${height}`;
		const widest = isStage ? Math.min(MAX_ZOOM, Math.floor((NO_ZOOM * width) / minWidth)) : NO_ZOOM;
		for (let tenths = Math.max(NO_ZOOM, widest); ;) {
			const zoom = tenths / NO_ZOOM;
			const layout = layoutAt(width / zoom);
			const fitting = (NO_ZOOM * (height - reserved)) / layout.height;
			const allowed = Math.floor(Math.min(fitting, Math.max(before, fitting * REGROW_SHARE)));
			if (tenths === NO_ZOOM || (tenths <= allowed && Math.round(layout.width * zoom) <= width)) {
				before = tenths;
				return { ...layout, zoom };
			}
			tenths = Math.max(NO_ZOOM, Math.min(tenths - 1, allowed));
		}
	};
}
