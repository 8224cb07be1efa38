import type { QueryResult } from '../common/sql/database.ts';

const NULL = 'NULL';

/** Formats a result set as the mysql client's ASCII table. */
export function formatTable({ columns = [], rows = [] }: QueryResult, hasNames = true): string {
	const widths = columns.map(({ name, isRequired }, i) =>
		Math.max(hasNames ? length(name) : 0, isRequired ? 0 : NULL.length, ...rows.map((row) => length(row[i] ?? NULL)))
	);
	const line = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+\n`;
	const draw = (cells: readonly string[], isRight: (i: number) => boolean): string =>
		`|${cells.map((cell, i) => ` ${pad(cell, widths[i]!, isRight(i))} `).join('|')}|\n`;
	const body = rows
		.map((row) =>
			draw(
				row.map((cell) => cell ?? NULL),
				(i) => columns[i]!.kind !== 'text'
			)
		)
		.join('');
	const names = hasNames
		? draw(
				columns.map(({ name }) => name),
				() => false
			) + line
		: '';
	return `${line}${names}${body}${line}`;
}

/** Formats a result set vertically, as \G does, with one block per row. */
export function formatVertical({ columns = [], rows = [] }: QueryResult): string {
	const width = Math.max(...columns.map(({ name }) => length(name)));
	const stars = '*'.repeat(27);
	return rows
		.map(
			(row, i) =>
				`${stars} ${i + 1}. row ${stars}\n${columns.map(({ name }, at) => `${pad(name, width, true)}: ${row[at] ?? NULL}\n`).join('')}`
		)
		.join('');
}

function length(text: string): number {
	return [...text].length;
}

function pad(text: string, width: number, isRight: boolean): string {
	const space = ' '.repeat(width - length(text));
	return isRight ? space + text : text + space;
}
