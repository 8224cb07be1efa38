import { PROMPT } from '../buffer-lines.ts';

/** Matches the header of a Docker table: upper-case headings separated by at least two spaces. */
const HEADING = /^([A-Z](?: *[A-Z0-9])*?) {2,}(?=[A-Z])/;

/** Matches the start of a typical error message from Docker, bash or other programs. */
const ERROR = /^(?:(?:error|failed|invalid|unknown|no such)[ :]|[a-z-]+: )/i;
/** The maximum width to which a terminal grows. */
const MAX_COLUMNS = 400;
/** Characters that take two cells. */
export const WIDE = /[\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\uff01-\uff60]/g;

/** Returns the number of cells that a text takes. */
export const widthOf = (text: string): number => text.replace(WIDE, '  ').length;

export interface Column {
	name: string;
	start: number;
	/** The start of the next column, or Infinity for the last column. */
	end: number;
}

/** The columns of a table. All its lines share this object. */
export type Table = readonly Column[];

/**
 * Returns the table that each line belongs to, or undefined for other lines.
 * @param lines should include scrollback, because a table's header may be above the viewport
 */
export function tablesOf(lines: readonly string[]): (Table | undefined)[] {
	let table: Table | undefined;
	return lines.map((line) => {
		if (HEADING.test(line)) table = columnsOf(line);
		else if (table && !isRow(line, table[0]!.end)) table = undefined;
		return table;
	});
}

function columnsOf(heading: string): Column[] {
	const names = [...heading.matchAll(/\S+(?: \S+)*/g)];
	return names.map(({ 0: name, index }, i) => ({ name, start: index, end: names[i + 1]?.index ?? Infinity }));
}

const isRow = (line: string, firstWidth: number): boolean =>
	line !== '' &&
	!PROMPT.test(line) &&
	!line.startsWith('Swarmlab') &&
	(!ERROR.test(line) || line.includes('  ')) &&
	(line.length < firstWidth || line[firstWidth - 1] === ' ');

/** Returns the column that identifies a row: NAME or HOSTNAME if it follows ID, otherwise the first column. */
export function nameColumn([first, second]: Table): Column {
	return first!.name === 'ID' && second && /^(HOST)?NAME$/.test(second.name) ? second : first!;
}

/** Matches the headings of the most useful columns in `node ls`, `service ls` and `stack ps`. */
const KEY_COLUMNS = /^(?:NODE|REPLICAS|AVAILABILITY|(?:MANAGER )?STATUS|\w+ STATE)$/;

/** Returns the columns to show if a table doesn't fit: those that the lesson quotes, or else the status columns. */
export function keyColumns(table: Table, quotes: readonly string[], areNamesPinned: boolean): Column[] {
	const quoted = table.filter(({ name }) => quotes.includes(name));
	const hasNames = areNamesPinned && nameColumn(table) !== table[0];
	return quoted.length > 0 ? quoted : table.filter(({ name }) => hasNames && KEY_COLUMNS.test(name));
}

/**
 * Returns the width of the widest table, or 0 if there is none. Widening the terminal stops all lines from wrapping, so
 * a table is ignored if a long line follows it, or if its command printed a long error.
 * @param lines logical lines, with wrapped rows joined
 * @param visibleColumns the number of columns that fit in the container
 */
export function widestTable(lines: readonly string[], visibleColumns: number): number {
	const tables = tablesOf(lines);
	let widest = 0;
	let hasLongError = false;
	for (const [i, line] of lines.entries()) {
		const width = widthOf(line.trimEnd());
		if (PROMPT.test(line)) hasLongError = false;
		if (tables[i]) widest = hasLongError ? 0 : Math.max(widest, width);
		else if (width > visibleColumns) {
			widest = 0;
			hasLongError ||= ERROR.test(line);
		}
	}
	return widest;
}

/**
 * Returns the number of columns that a terminal needs. Once a table makes it wider than its container, it also has to
 * fit the earlier lines. Otherwise, they'd be cut off at the container's edge, and wrapped as well.
 */
export function columnsFor(lines: readonly string[], visibleColumns: number): number {
	if (widestTable(lines, visibleColumns) <= visibleColumns) return visibleColumns;
	const longest = Math.max(...lines.map((line) => widthOf(line.trimEnd())));
	return Math.max(visibleColumns, Math.min(longest, MAX_COLUMNS));
}
