/** What can be seen of a terminal, and what can't. */
export interface Sight {
	/** Pixels. */
	rowHeight: number;
	rows: number;
	/** Rows from the top that have something in them. */
	used: number;
	/** Rows of the last command's output that are above the view. */
	above: number;
	/** Rows below the view. */
	below: number;
	/** Rows that go on beyond the right edge. */
	cut: readonly number[];
	/** Headings of the columns there. */
	hidden: readonly string[];
	/** Pixels of the terminal beyond the right edge. */
	beyond: number;
	/** Whether something is beyond the left edge. */
	isScrolled: boolean;
	/** For each row, the cell that stays at the left edge; '' for none. */
	kept: readonly string[];
}

export type Way = 'left' | 'right' | 'up' | 'down';
