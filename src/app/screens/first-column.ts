import { PROMPT } from './buffer-lines.ts';

/** Two headings in capitals with a gap between them: a table of Docker's begins. */
const HEADING = /^([A-Z][A-Z0-9 ]*?) {2,}(?=[A-Z])/;

/**
 * How wide the first column is in each line that belongs to a table, 0 in all other lines.
 * @param lines from some way above what is visible, as the table's head may have gone
 */
function columnWidths(lines: readonly string[]): number[] {
	let width = 0;
	return lines.map((line) => {
		const heading = HEADING.exec(line);
		if (heading) width = heading[0].length;
		else if (width > 0 && (line === '' || PROMPT.test(line) || (line.length >= width && line[width - 1] !== ' ')))
			width = 0;
		return width;
	});
}

/**
 * The first column of tables in a terminal that is scrolled sideways, so that a row can still be told.
 * @returns for each line its part, '' where no table is
 */
export function firstColumns(lines: readonly string[]): string[] {
	const widths = columnWidths(lines);
	return lines.map((line, i) => line.slice(0, widths[i]));
}

/** How many columns the widest table needs; 0 without a table. Takes whole lines, also those that went on in the next row. */
export function widestTable(lines: readonly string[]): number {
	const widths = columnWidths(lines);
	return Math.max(0, ...lines.map((line, i) => (widths[i]! > 0 ? line.trimEnd().length : 0)));
}
