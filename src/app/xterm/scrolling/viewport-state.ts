/** Describes which parts of a terminal are visible and which are scrolled out of view. */
export interface ViewportState {
	/** Row height in pixels. */
	rowHeight: number;
	rows: number;
	/** The number of visible rows up to the cursor or the last non-empty row. */
	used: number;
	/** Rows of the last command's output that are above the view. */
	above: number;
	/** Rows below the view. */
	below: number;
	/** Indexes of the visible rows that extend past the right edge. */
	clipped: readonly number[];
	/** Headings of the table columns that extend past the right edge. */
	hidden: readonly string[];
	/** Pixels of the terminal beyond the right edge. */
	overflow: number;
	/** True if the terminal is scrolled horizontally. */
	isScrolled: boolean;
	/** For each row, the text pinned to the left edge during horizontal scrolling, or ''. */
	pinned: readonly string[];
}

export type ScrollDirection = 'left' | 'right' | 'up' | 'down';
