// The page layouts. `layoutFor` chooses one based on the window's size.

export type Layout = 'wide' | 'desk' | 'narrow' | 'sheet' | 'phone' | 'landscape';

/** The widths of the resizable panes in pixels. A width is 0 if the layout has no such pane. */
export interface Sizes {
	lesson: number;
}

const LESSON_WIDTHS: Readonly<Record<Layout, number>> = {
	wide: 440,
	desk: 392,
	narrow: 340,
	sheet: 0,
	phone: 0,
	landscape: 0
};

/** The lesson pane's width in presentation mode, before scaling. It becomes 520 pixels at 125%. */
const DECK_LESSON = 416;

/** Returns the default pane widths for a layout and a UI scale factor. */
export function defaultSizes(layout: Layout, scale: number): Sizes {
	const lesson = LESSON_WIDTHS[layout];
	return { lesson: scale > 1 && lesson > 0 ? DECK_LESSON * scale : lesson };
}

export const isSizes = (value: unknown): value is Sizes =>
	typeof value === 'object' && value !== null && Number.isFinite((value as Partial<Sizes>).lesson);

/** The heights, in pixels, of one terminal row and of everything else in the terminal pane. */
const ROW = 18;
const AROUND_ROWS = 70;

/**
 * Returns the terminal pane's default height in pixels. That's 14 rows in a 768 px window, and 18 rows in a 900 px
 * window. Keep it in sync with ui/styles/first-step.css.
 * @param height the height below the top bar
 */
export function defaultTerminalHeight(height: number, scale: number): number {
	const rows = Math.max(8, 14 + Math.floor((height / scale - 720) / 33));
	return Math.ceil((AROUND_ROWS + rows * ROW) * scale);
}

/** The height of an empty diagram on a phone or in an embed, and the least that the divider leaves, in pixels. */
export const MIN_DIAGRAM_HEIGHT = 108;

/** Returns true for desktop layouts, which show the lesson, the diagram and the terminal at the same time. */
export const isDesktop = (layout: Layout): boolean => layout === 'wide' || layout === 'desk' || layout === 'narrow';

/**
 * The minimum window height for a desktop layout, in pixels. A shorter window can't fit the diagram above the terminal.
 */
const MIN_DESKTOP_HEIGHT = 620;

/** Chooses the layout for a window of the given size in pixels. */
export function layoutFor(width: number, height: number): Layout {
	if (width < 640) return 'phone';
	if (height < 480 && width < 1024) return 'landscape';
	if (width < 1024 || height < MIN_DESKTOP_HEIGHT) return 'sheet';
	if (width < 1200) return 'narrow';
	return width < 1680 ? 'desk' : 'wide';
}
