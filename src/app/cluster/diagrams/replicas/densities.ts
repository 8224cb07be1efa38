import { ROW_HEADS, type RowHead } from '../glyphs/machine-row.ts';

/** The sizes of tasks and rows at one level of detail, in px. */
export interface Density {
	/** What a task's box says. 'name' includes its version, and words about anything unusual. */
	label: 'name' | 'slot' | 'none';
	px: number;
	/** The height of a task, and the gap between two. */
	task: number;
	gap: number;
	/** The least height of a row, and the gap between two. */
	row: number;
	rowGap: number;
	head: RowHead;
	hasSubtitle: boolean;
}

const { large, medium, small } = ROW_HEADS;

/** From the roomiest to the densest. */
export const DENSITIES: readonly Density[] = [
	{ label: 'name', px: 12, task: 24, gap: 5, row: 38, rowGap: 6, head: large, hasSubtitle: true },
	{ label: 'name', px: 11.5, task: 20, gap: 4, row: 32, rowGap: 3, head: medium, hasSubtitle: true },
	{ label: 'name', px: 11, task: 17, gap: 3, row: 22, rowGap: 2, head: medium, hasSubtitle: false },
	{ label: 'slot', px: 11, task: 15, gap: 2, row: 19, rowGap: 2, head: small, hasSubtitle: false },
	{ label: 'none', px: 11, task: 10, gap: 2, row: 15, rowGap: 1, head: small, hasSubtitle: false },
	{ label: 'none', px: 11, task: 5, gap: 1.5, row: 15, rowGap: 1, head: small, hasSubtitle: false }
];

/** A density, and the number of columns that the rows are divided into. */
export interface Form {
	density: Density;
	columns: number;
}

/** With more machines than this, rows may stand side by side. */
const MAX_IN_ONE_COLUMN = 8;
const MIN_COLUMN_WIDTH = 120;
const MAX_COLUMNS = 4;

/**
 * Returns the forms to try, best first. One column with numbered tasks comes before two with named ones, because its
 * wires are easier to follow.
 * @param width the width that the rows have
 */
export function formsFor(machines: number, width: number): Form[] {
	const most = machines > MAX_IN_ONE_COLUMN ? Math.min(MAX_COLUMNS, Math.floor(width / MIN_COLUMN_WIDTH)) : 1;
	const counts = Array.from({ length: Math.max(1, most) }, (_, i) => i + 1);
	const labelled = DENSITIES.filter(({ label }) => label !== 'none');
	return [
		...counts.slice(0, 2).flatMap((columns) => labelled.map((density) => ({ density, columns }))),
		...DENSITIES.slice(labelled.length).flatMap((density) => counts.map((columns) => ({ density, columns })))
	];
}
