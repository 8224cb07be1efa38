import { PROMPT } from './buffer-lines.ts';

/** Two headings in capitals with a gap between them: a table of Docker's begins. */
const HEADING = /^([A-Z][A-Z0-9 ]*?) {2,}(?=[A-Z])/;

export interface Column {
	name: string;
	start: number;
	/** Where the next one starts; Infinity for the last one. */
	end: number;
}

/** The columns of a table. All its lines share this object. */
export type Table = readonly Column[];

/**
 * The table that each line belongs to.
 * @param lines from some way above what is visible, as the table's head may have gone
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
	line !== '' && !PROMPT.test(line) && (line.length < firstWidth || line[firstWidth - 1] === ' ');

/** The column that tells the rows apart: their name if it follows their ID, or else the first one. */
export function namingColumn([first, second]: Table): Column {
	return first!.name === 'ID' && second && /^(HOST)?NAME$/.test(second.name) ? second : first!;
}

/** How many columns the widest table needs; 0 without a table. Takes whole lines, also those that went on in the next row. */
export function widestTable(lines: readonly string[]): number {
	const tables = tablesOf(lines);
	return Math.max(0, ...lines.map((line, i) => (tables[i] ? line.trimEnd().length : 0)));
}
