// Finds a roster's heading, names and student numbers by what its columns contain. No list of headings is ever complete.
import { looseWords, numberKey } from '../../core/grading/names.ts';
import { WHOLE_NAME } from './roster-rows.ts';

type Rows = readonly (readonly string[])[];

/** The number of rows that can stand above the first learner. */
const MAX_TITLE_ROWS = 12;
/** Matches a name. In a trial class, it can be "Student 1". */
const NAME = /^\p{L}[^@\d:：=]*(?: \d{1,3})?$/u;
/** Matches numbers, dates, IDs and addresses, which a heading stands above, but isn't itself. */
const DATA = /^(?=[^\d@]*[\d@])(?:\S+|\P{L}+)$/u;
/** Matches what stands in a learner's row for a value that's missing. */
export const BLANK = /^(?:[^\p{L}\d]*|n\/?a|none|null|tb[acd]|unknown|pending|无)$/iu;
const STUDENT_NUMBER = /^(?=.{1,16}$)[a-z]{0,5}[/-]?\d[a-z\d/-]*$/i;
/** Matches dates and telephone numbers. */
const OTHER_NUMBER =
	/^(?:\d{4}[/-]\d\d?[/-]\d\d?|\d\d?[/-]\d\d?[/-]\d{2,4}|\d{3}-\d{3,4}-\d{4}|1[3-9]\d{9}|0[1-9]\d{8,})$/;
/** Matches the one thing that nobody is called: "name". */
const SAYS_NAME = /\bnames?\b|^[姓名]$|姓\s?名|名[字单]/i;

const cellsOf = (rows: Rows, column: number): string[] => rows.flatMap((row) => row[column] || []);
const columnsOf = (rows: Rows): number[] => [...Array(Math.max(0, ...rows.map(({ length }) => length))).keys()];
const shareOf = (cells: readonly string[], test: (cell: string) => boolean): number =>
	cells.filter(test).length / Math.max(1, cells.length);
const variety = (cells: readonly string[]): number => new Set(cells).size / Math.max(1, cells.length);
const filledIn = (row: readonly string[]): number => row.filter(Boolean).length;
const isOneCharacter = (cell: string): boolean => /^\p{sc=Han}$/u.test(cell);

/** Returns the index of the heading's row, or -1. Titles can stand above it. */
export function headingRow(rows: Rows): number {
	const first = rows.slice(0, Math.min(MAX_TITLE_ROWS, rows.length - 1));
	const scores = first.map((_, at) => contrastOf(rows, at));
	const best = scores.lastIndexOf(Math.max(1, ...scores));
	// Further down, a word among numbers is a remark such as "absent".
	if (best >= 0 && !rows.slice(0, best).some((row) => isLearner(row, below(rows, best)))) return best;
	const widths = rows.map(filledIn).sort((a, b) => a - b);
	const width = Math.min(2, widths[widths.length >> 1] ?? 0);
	// In a single column, a title gives itself away by a date, a number or a colon.
	const titles =
		width > 1 ? 0 : first.findLastIndex(([cell = '']) => /^#|\d{4}|[:：]/.test(cell) && !cell.includes('@')) + 1;
	const start = rows.findIndex((row, at) => filledIn(row) >= width && at >= (2 * titles <= rows.length ? titles : 0));
	const isLabel = (row: readonly string[]): boolean => row.some((cell) => SAYS_NAME.test(cell) && !/[:：]./.test(cell));
	const labelled = rows.slice(0, MAX_TITLE_ROWS).findIndex((row) => filledIn(row) >= width && isLabel(row));
	if (labelled >= 0 && !(scores[labelled]! < 0)) {
		// A title such as "List of names" can stand right above the heading.
		return isLabel(rows[labelled + 1] ?? []) && rows.length > labelled + 2 ? labelled + 1 : labelled;
	}
	const hasNoLearners = !rows
		.slice(0, start)
		.some(([cell = '']) => width === 1 && WHOLE_NAME.test(cell) && !/ \p{Ll}/u.test(cell));
	const isHeading = (at: number): boolean => scores[at] === 0 && standsOut(rows[at]!, below(rows, at));
	if (!hasNoLearners || !isHeading(start)) return -1;
	// A phrase can be a title, with the heading below it.
	return width === 1 && rows[start]![0]!.includes(' ') && isHeading(start + 1) ? start + 1 : start;
}

/** Returns the rows below a heading, without its repeats on further pages. */
export const below = (rows: Rows, at: number): Rows =>
	rows.slice(at + 1).filter((row) => row.join() !== rows[at]?.join());

/** Counts the columns in which a row has a word above numbers or addresses. If it has an ID of its own, the result is -1. */
function contrastOf(rows: Rows, at: number): number {
	const body = below(rows, at).slice(0, 200);
	let contrast = 0;
	if (filledIn(rows[at]!) < 2) return 0;
	for (const [column, cell] of rows[at]!.entries()) {
		const cells = cellsOf(body, column);
		if (!cell || shareOf(cells, (one) => /[\d@]/.test(one)) < 0.6) continue;
		const isAlike = cells.some((one) => shapeOf(one) === shapeOf(cell));
		// Further to the right, numbers and dates are also the headings of attendance and marks.
		const isOwn = isAlike && DATA.test(cell) && variety(cells) === 1 && column < 4;
		if (/\S@\S/.test(cell) || (isOwn && cell.length > 2)) return -1;
		if (isOwn) contrast--;
		if (!isAlike && !/\d/.test(cell) && !BLANK.test(cell) && !cells.includes(cell)) contrast++;
	}
	return contrast;
}

const shapeOf = (cell: string): string => cell.replace(/\p{L}+/gu, 'a').replace(/\d/g, '0');

function isLearner(row: readonly string[], body: Rows): boolean {
	const columns = nameColumns(body);
	const isWhole = (one: readonly string[]): boolean => WHOLE_NAME.test(nameIn(one, columns));
	const hasData = (column: number): boolean =>
		DATA.test(row[column] ?? '') && cellsOf(body, column).some((cell) => DATA.test(cell));
	return NAME.test(nameIn(row, columns)) && (isWhole(row) || !body.some(isWhole)) && columnsOf([row]).some(hasData);
}

/** Returns true if a row of words isn't written the way that the learners below it are. */
function standsOut(row: readonly string[], body: Rows): boolean {
	const columns = nameColumns(body);
	const own = nameIn(row, columns);
	const names = body.map((one) => nameIn(one, columns)).filter((name) => NAME.test(name));
	if (names.length === 0 || row.some((cell) => DATA.test(cell))) return false;
	const isOnly = (pattern: RegExp, cell = own, others = names): boolean =>
		pattern.test(cell) && !others.some((one) => pattern.test(one));
	const [one = '', other = ''] = columns.map((column) => row[column]?.toLowerCase() ?? '');
	return (
		// A phrase ends in lower case, as "Preferred spelling" does, and a name doesn't.
		isOnly(/(?:^| )\p{Ll}[\p{Ll}'’]*$/u) ||
		isOnly(/[/_#*]/) ||
		isOnly(/^[^\p{Ll}\p{Lo}]+$/u) ||
		(names.length > 1 && isOnly(/^[^\s\p{Lo}]+$/u)) ||
		// The labels of a name's two parts have the same ending in many languages, as "Nome" and "Cognome" do.
		(one.length > 2 &&
			other.length > 2 &&
			(one.slice(-4) === other.slice(-4) || one.endsWith(other) || other.endsWith(one)) &&
			one !== other) ||
		row.some((cell, column) => {
			const cells = cellsOf(body, column);
			if (columns.includes(column) || cell === '' || cells.includes(cell)) return false;
			// A single word above an empty column can also be a remark about the first learner.
			if (cells.length === 0) return filledIn(row) > columns.length + 1;
			const isLetters = cell.length > 1 && cells.every(({ length }) => length === 1);
			return cells.length > 1 && (isLetters || (cells.length > 2 && new Set(cells).size === 1));
		}) ||
		breaksOrder(own, names)
	);
}

/** Returns true if so many names are sorted that it's no accident, and this one doesn't belong before them. */
function breaksOrder(own: string, names: readonly string[]): boolean {
	const { compare } = new Intl.Collator('en');
	const isSorted = (all: readonly string[]): boolean =>
		all.every((one, i) => i === 0 || compare(all[i - 1]!, one) <= 0);
	const orders = [0, -1].map((at) => [own, ...names].map((name) => looseWords(name).at(at) ?? ''));
	return (
		names.length >= 6 &&
		!orders.some(isSorted) &&
		orders.some((words) => isSorted(words.slice(1)) && variety(words) > 0.5)
	);
}

export const nameIn = (row: readonly string[], columns: readonly number[]): string =>
	columns
		.map((column) => row[column] ?? '')
		.join(' ')
		.trim();

/** Returns the first column with names, and its neighbour if that has their other part. */
export function nameColumns(rows: Rows): number[] {
	const cells = (column: number): string[] => cellsOf(rows, column);
	const share = (column: number, pattern: RegExp): number => shareOf(cells(column), (cell) => pattern.test(cell));
	const isText = (column: number): boolean =>
		2 * cells(column).filter((cell) => NAME.test(cell) && !/^[a-z]\.?$/i.test(cell)).length > rows.length;
	const distinct = (column: number): number => new Set(cells(column)).size;
	// User names are in lower case.
	const isWritten = (column: number): boolean => share(column, /[\p{Lu}\p{Lo}]/u) > 0.5;
	const texts = columnsOf(rows).filter(isText);
	const plain = texts.filter((column) => isWritten(column) && share(column, /\d/) < 0.5);
	const candidates = plain.length > 0 ? plain : texts;
	// Many learners can share a part of their name, but a role, a subject or a tutor has only a few values.
	const first = candidates.find((column) => distinct(column) > 0.7 * Math.max(...candidates.map(distinct))) ?? 0;
	const isPart = (column: number): boolean =>
		isText(column) && isWritten(column) === isWritten(first) && distinct(column) > Math.min(4, distinct(first) / 2);
	const addresses = rows.map((row) => looseWords(row.find((cell) => cell.includes('@'))?.split('@')[0] ?? '').join(''));
	/** Returns true if the email addresses have words of a column that the first one lacks. */
	const isInAddresses = (column: number): boolean =>
		2 *
			rows.filter((row, i) =>
				looseWords(row[column] ?? '').some(
					(word) => word.length > 2 && addresses[i]!.includes(word) && !looseWords(row[first] ?? '').includes(word)
				)
			).length >
		rows.length;
	const isShort = (column: number): boolean => isText(column) && shareOf(cells(column), isOneCharacter) > 0.8;
	// Chinese family names have one character, and come first. So does 男 or 女, but beside a whole name.
	if (share(first, /\p{sc=Han}/u) > 0.5) {
		const isSplit = cells(first).some(isOneCharacter);
		const other = [first + 1, first - 1].find((column) => isSplit && isText(column) && share(column, /^[男女]$/) < 0.5);
		return other === undefined ? [first] : isShort(other) && !isShort(first) ? [other, first] : [first, other];
	}
	const neighbours = [first + 1, first - 1, first + 2];
	const confirmed = neighbours.filter((column) => isText(column) && isWritten(column) && isInAddresses(column));
	// Middle names are mostly missing, or initials.
	const isAdjacent = (column: number): boolean =>
		column < first + 2 || !(isText(first + 1) || share(first + 1, DATA) > 0);
	const parts = share(first, /[ ,]/) > 0.75 ? [] : neighbours.filter((column) => isPart(column) && isAdjacent(column));
	const other = confirmed[0] ?? parts.sort((a, b) => distinct(b) - distinct(a))[0];
	return other === undefined ? [first] : [first, other].sort((a, b) => a - b);
}

/**
 * Returns the column with the student numbers, if there is one.
 * @param typed the numbers that learners have entered. They tell a student number from a platform's own ID.
 */
export function numberColumn(rows: Rows, names: readonly number[], typed: readonly string[]): number | undefined {
	const known = new Set(typed.map(numberKey));
	const scores = columnsOf(rows).map((column) => {
		const cells = cellsOf(rows, column).filter((cell) => /\d/.test(cell));
		const isNumber = (cell: string): boolean => STUDENT_NUMBER.test(cell) && !OTHER_NUMBER.test(cell);
		if (names.includes(column) || variety(cells) < 0.5 || cells.every((cell, i) => cell === String(i + 1))) return 0;
		const entered = cells.filter((cell) => known.has(numberKey(cell)) && cell.length > 2).length;
		const isPadded = cells.some((cell) => /^0\d/.test(cell));
		// Short numbers after the names are points.
		const isPoints = column > names[0]! && !isPadded && cells.every((cell) => Number(cell) <= 100);
		if (entered === 0 && (isPoints || shareOf(cells, isNumber) < 0.8)) return 0;
		const digits = cells.join('').replace(/\D/g, '').length / rows.length;
		return 100 * entered + digits + 2 * Number(isPadded) + shareOf(cells, (cell) => /^\d+$/.test(cell));
	});
	const best = Math.max(0, ...scores);
	return best > 0 ? scores.indexOf(best) : undefined;
}
