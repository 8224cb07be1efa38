/** psql's output format settings. */
export interface Format {
	isAligned: boolean;
	hasHeader: boolean;
	/** True for expanded display (\x), which prints each row as a separate block. */
	isExpanded: boolean;
	separator: string;
}

export interface ResultTable {
	title?: string;
	columns: readonly { name: string; isRight: boolean }[];
	/** The cell values, which may contain newlines. */
	rows: readonly (readonly string[])[];
	/** The lines below the table. Defaults to a row count such as '(2 rows)'. */
	footer?: readonly string[];
}

/** Formats a table like psql. Source: PostgreSQL's fe_utils/print.c; checked against psql 15 and 18. */
export function formatTable(table: ResultTable, format: Format): string {
	const { title, columns, rows } = table;
	const footer = table.footer ?? [`(${rows.length} row${rows.length === 1 ? '' : 's'})`];
	if (format.isExpanded) return expanded(table, format);
	if (!format.isAligned) {
		const lines = rows.map((row) => row.join(format.separator));
		if (format.hasHeader)
			lines.unshift(...(title === undefined ? [] : [title]), columns.map(({ name }) => name).join(format.separator));
		return [...lines, ...(format.hasHeader ? footer : [])].map((line) => `${line}\n`).join('');
	}
	const widths = columns.map(({ name }, i) =>
		Math.max(0, ...[name, ...rows.flatMap((row) => row[i]!.split('\n'))].map(widthOf))
	);
	const lines: string[] = [];
	if (format.hasHeader) {
		const total = widths.reduce((sum, width) => sum + width + 3, -1);
		if (title !== undefined) lines.push(' '.repeat(Math.max(0, Math.trunc((total - widthOf(title)) / 2))) + title);
		if (columns.length > 0) lines.push(columns.map(({ name }, i) => ` ${centered(name, widths[i]!)} `).join('|'));
		lines.push(columns.length === 0 ? '--' : widths.map((width) => '-'.repeat(width + 2)).join('+'));
	}
	for (const row of rows) if (columns.length > 0) lines.push(...rowLines(row, table, widths));
	return `${[...lines, ...(format.hasHeader ? footer : [])].join('\n')}\n\n`.replace(/^\n\n$/, '\n');
}

/** Formats one table row. In a multi-line cell, a trailing + marks each line that continues. */
function rowLines(row: readonly string[], { columns }: ResultTable, widths: readonly number[]): string[] {
	const cells = row.map((cell) => cell.split('\n'));
	const height = Math.max(...cells.map((cell) => cell.length));
	return Array.from({ length: height }, (_, line) =>
		cells
			.map((cell, i) => {
				const text = cell[line] ?? '';
				const space = ' '.repeat(widths[i]! - widthOf(text));
				const continues = line < cell.length - 1;
				const isLast = i === cells.length - 1;
				if (columns[i]!.isRight) return ` ${space}${text}${continues ? '+' : isLast ? '' : ' '}`;
				return ` ${text}${isLast && !continues ? '' : space}${continues ? '+' : isLast ? '' : ' '}`;
			})
			.join('|')
	);
}

function expanded({ columns, rows }: ResultTable, { hasHeader, isAligned, separator }: Format): string {
	if (rows.length === 0) return hasHeader ? '(0 rows)\n\n' : '\n';
	const nameWidth = Math.max(...columns.map(({ name }) => widthOf(name)));
	const valueWidth = Math.max(...rows.flat().map(widthOf));
	const blocks = rows.map((row, i) => {
		const pairs = columns.map(({ name }, column) =>
			isAligned
				? `${name}${' '.repeat(nameWidth - widthOf(name))} | ${row[column]}`
				: `${name}${separator}${row[column]}`
		);
		return [
			...(hasHeader && isAligned ? [recordLine(i + 1, nameWidth, valueWidth)] : []),
			...pairs,
			...(isAligned ? [] : [''])
		];
	});
	return `${blocks.flat().join('\n')}\n${isAligned ? '\n' : ''}`;
}

/**
 * Formats a record header for expanded display, such as '-[ RECORD 1 ]-+----'. The + lines up with the column
 * separator, unless the label covers it.
 */
function recordLine(number: number, nameWidth: number, valueWidth: number): string {
	const label = `-[ RECORD ${number} ]`;
	const rule = `${'-'.repeat(nameWidth)}-+-${'-'.repeat(valueWidth)}`;
	return label + rule.slice(label.length);
}

function centered(text: string, width: number): string {
	const space = width - widthOf(text);
	return ' '.repeat(Math.trunc(space / 2)) + text + ' '.repeat(Math.ceil(space / 2));
}

/** Returns the text's width in terminal columns. CJK characters are two columns wide. */
function widthOf(text: string): number {
	return [...text].reduce(
		(sum, c) =>
			sum +
			(/[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60\uffe0-\uffe6]/.test(c) ? 2 : 1),
		0
	);
}
