/** Minimum panel widths, in pixels, for showing the diagram beside the terminal. */
const BESIDE_WIDTH = { usual: 740, low: 560 };
/** A panel below this many pixels has too few rows of output under a diagram. */
const LOW_HEIGHT = 340;

/** Chooses the panel's layout. In `narrow`, the diagram is above the terminal. */
export function arrangePanel(width: number, height: number): 'narrow' | 'beside' {
	return width > height && width >= BESIDE_WIDTH[height < LOW_HEIGHT ? 'low' : 'usual'] ? 'beside' : 'narrow';
}
