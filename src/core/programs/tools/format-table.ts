/**
 * Formats rows as a table, with one space between columns.
 * @param isRight Returns true for right-aligned columns.
 */
export function formatTable(
	rows: readonly (readonly string[])[],
	isRight: (column: number) => boolean,
	minWidths: readonly number[] = []
): string {
	const widths = rows[0]!.map((_, i) => rows.reduce((most, row) => Math.max(most, row[i]!.length), minWidths[i] ?? 0));
	const line = (row: readonly string[]): string =>
		row
			.map((cell, i) =>
				isRight(i) ? cell.padStart(widths[i]!) : i === row.length - 1 ? cell : cell.padEnd(widths[i]!)
			)
			.join(' ');
	return rows.map((row) => `${line(row)}\n`).join('');
}
