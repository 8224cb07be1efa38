import { PROMPT } from './buffer-lines.ts';

/** Two headings in capitals with a gap between them: a table of Docker's begins. */
const HEADING = /^([A-Z][A-Z0-9 ]*?) {2,}(?=[A-Z])/;

/** How the errors of Docker, bash and most other programs begin. */
const ERROR = /^(?:(?:error|failed|invalid|unknown|no such)[ :]|[a-z-]+: )/i;
/** Characters that take two cells. */
export const WIDE = /[\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\uff01-\uff60]/g;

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
	line !== '' &&
	!PROMPT.test(line) &&
	(!ERROR.test(line) || line.includes('  ')) &&
	(line.length < firstWidth || line[firstWidth - 1] === ' ');

/** The column that tells the rows apart: their name if it follows their ID, or else the first one. */
export function namingColumn([first, second]: Table): Column {
	return first!.name === 'ID' && second && /^(HOST)?NAME$/.test(second.name) ? second : first!;
}

/**
 * How many columns the widest table needs; 0 without a table. A terminal has one width for all lines, so tables give way to
 * other text that has to wrap: any that follows them, and errors of the same command.
 * @param lines whole lines, also those that went on in the next row
 * @param room columns in view
 */
export function widestTable(lines: readonly string[], room: number): number {
	const tables = tablesOf(lines);
	let widest = 0;
	let hasLongError = false;
	for (const [i, line] of lines.entries()) {
		const width = line.trimEnd().replace(WIDE, '  ').length;
		if (PROMPT.test(line)) hasLongError = false;
		if (tables[i]) widest = hasLongError ? 0 : Math.max(widest, width);
		else if (width > room) {
			widest = 0;
			hasLongError ||= ERROR.test(line);
		}
	}
	return widest;
}
