// Extracts learners' names and student numbers from a roster exported by a spreadsheet or learning platform.
import { decodeTextFile, EncodingError } from '../../common/decode-text.ts';
import { numberKey } from '../../core/grading/names.ts';
import type { Listed } from './entries.ts';
import { below, BLANK, headingRow, nameColumns, nameIn, numberColumn } from './roster-columns.ts';
import { rosterRows, WHOLE_NAME } from './roster-rows.ts';

const LIMITS = { bytes: 1_000_000, rows: 2000, columns: 30 };

export type ListProblem = 'workbook' | 'encoding' | 'large' | 'empty';

/** The encodings in which spreadsheets save CSV besides Unicode. The bytes don't tell them apart, so the teacher chooses. */
export const ROSTER_ENCODINGS = ['windows-1252', 'macintosh', 'gb18030'] as const;
export type RosterEncoding = (typeof ROSTER_ENCODINGS)[number];

/** How a roster is read. The teacher can change each of these. */
export interface Layout {
	hasHeading: boolean;
	/** Indexes of the columns that make up a name. */
	columns: number[];
	/** Index of the column with the student numbers, or -1. */
	number: number;
}

export interface NameList extends Layout {
	/** The row that's the heading, or else the one that would be. */
	first: readonly string[];
	rows: (readonly string[])[];
	/** The lines that were left out as titles, totals or footnotes. */
	skipped: string[];
}

/** Matches rows in a Canvas export that aren't real students. */
const NOT_A_STUDENT = /^(points possible|student, test)$/i;
/** Matches the label of a row that sums up the others. */
const TOTAL =
	/^(?:(?:total )?(?:number|no\.) of|(?:grand |sub)?totale?s?|sum|count|average|summe|(?:ins)?gesamt|anzahl|moyenne|promedio|итого|всего|[合总共小]\s*[计計]|(?:总|学生|学员|班级)?人数|平均[分值]?)(?: (?:students|learners|participants|teilnehmer)|人数)?(?:[\s:：]*\d.*|[:：]?)$/i;
/** Matches what no name looks like: a number or a count, a label with a colon, or a Markdown heading. */
const NO_NAME =
	/^(?:\P{L}+$|[(（]?共?\s*\d{1,4}\s*(?:[人名位]|\p{Ll}+(?![\p{L}\d@._])).*|#+ |[^:：]+[:：]|(?:page|第) ?\d)/u;

/** Returns a roster file's text. */
export async function readRoster(file: Blob, encoding?: RosterEncoding): Promise<{ text: string } | ListProblem> {
	if (file.size > LIMITS.bytes) return 'large';
	try {
		return { text: decodeTextFile(new Uint8Array(await file.arrayBuffer()), { encoding }) };
	} catch (error) {
		if (error instanceof EncodingError) return error.isBinary ? 'workbook' : 'encoding';
		throw error;
	}
}

/**
 * @param chosen what the teacher has said about the layout. The rest follows from the columns' contents.
 * @param typed the student numbers that learners have entered
 */
export function parseNameList(
	text: string,
	chosen: Partial<Layout> = {},
	typed: readonly string[] = []
): NameList | ListProblem {
	if (text.length > LIMITS.bytes) return 'large';
	const { rows: read, hasHeadings } = rosterRows(text);
	if (read.length > 2 * LIMITS.rows) return 'large';
	const all = read.map((row) => row.slice(0, LIMITS.columns));
	const withoutTotals = all.filter((row) => !isTotal(row));
	const found = all.indexOf(withoutTotals[headingRow(withoutTotals)]!);
	const hasHeading = chosen.hasHeading ?? (found >= 0 || hasHeadings);
	const at = Math.max(0, found);
	// A single line of headings looks like a list of names.
	if (hasHeading && chosen.hasHeading === undefined && !/[\r\n]/.test(text.trim())) return 'empty';
	const body = hasHeading ? below(all, at) : all;
	if (body.length > LIMITS.rows) return 'large';
	const learners = body.filter((row) => !isTotal(row) && !row.some((cell) => NOT_A_STUDENT.test(cell)));
	const columns = chosen.columns ?? nameColumns(learners);
	const hasNoName = (row: readonly string[]): boolean => NO_NAME.test(nameIn(row, columns));
	const isRare = 2 * learners.filter(hasNoName).length <= learners.length;
	const rows = learners.filter((row) => nameIn(row, columns) !== '' && !(isRare && hasNoName(row)));
	const kept = new Set(rows);
	const skipped = [...(hasHeading ? all.slice(0, at) : []), ...body.filter((row) => !kept.has(row))];
	const number = chosen.number ?? numberColumn(rows, columns, typed) ?? -1;
	if (rows.length === 0 && Object.keys(chosen).length === 0) return 'empty';
	const first = all[hasHeading ? at : 0] ?? [];
	return { hasHeading, first, rows, columns, number, skipped: skipped.map((row) => row.filter(Boolean).join(' ')) };
}

/** Returns a cell that's left out although it may be a learner, because a roster without headings has several per line. */
export function unusedName({ hasHeading, rows, columns }: NameList): string | undefined {
	if (hasHeading) return undefined;
	const others = rows.flatMap((row) => row.filter((cell, i) => !columns.includes(i) && WHOLE_NAME.test(cell)));
	return new Set(others).size === others.length ? others[0] : undefined;
}

export function learnersIn({ rows, columns, number }: NameList): Listed[] {
	const seen = new Set<string>();
	return rows.flatMap((row) => {
		// Remove spaces inside Chinese names, because two-character names are often padded to three.
		const name = nameIn(row, columns).replace(/(?<=\p{sc=Han}) (?=\p{sc=Han})/gu, '');
		const own = BLANK.test(row[number] ?? '') ? undefined : row[number];
		// Platforms list a learner once for each of their groups.
		const key = `${numberKey(own ?? '')} ${name}`;
		if (own && seen.has(key)) return [];
		seen.add(key);
		return { name, number: own };
	});
}

/** Writes a roster with a line for each learner. `WRITTEN` is its layout. */
export const rosterText = (roster: readonly Listed[]): string =>
	roster
		.map(({ name, number }) => {
			const cell = /[,;"|，；、]| (?:and|&) /.test(name) ? `"${name.replaceAll('"', '""')}"` : name;
			return number ? `${cell}\t${number}` : cell;
		})
		.join('\n');

export const WRITTEN: Layout = { hasHeading: false, columns: [0], number: 1 };

function isTotal(row: readonly string[]): boolean {
	const [first = '', ...others] = row.filter(Boolean);
	// "Sum" is also a family name, which then has a given name beside it.
	return TOTAL.test(first) && (/\p{sc=Han}/u.test(first) || others.every((cell) => /^\P{L}*\d/u.test(cell)));
}
