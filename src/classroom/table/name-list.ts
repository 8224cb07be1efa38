// Extracts learners' names from a roster exported by a spreadsheet or learning platform.
import { NotTextError, decodeText } from '../../common/decode-text.ts';
import { rosterRows, WHOLE_NAME } from './roster-rows.ts';

const LIMITS = { bytes: 1_000_000, rows: 2000, columns: 30 };

export type ListProblem = 'workbook' | 'large' | 'empty';

export interface NameList {
	/** The header row, or an empty array if the roster has none. */
	headings: string[];
	rows: string[][];
	/** Indexes of the columns that make up a name. */
	columns: number[];
	/** The lines that were left out as titles, totals or footnotes. */
	skipped: string[];
}

// Matches the heading of a full-name column in several languages. Headings are first lower-cased and stripped of
// accents, spaces and punctuation.
const FULL_NAME =
	/^((full|display|students?|learner|participant)?names?|(student|learner|participant)s?|(学生|学员)?姓名|学生|学员|名字|nom(complet|e?t?prenom)?|prenome?t?nom|(nombre|nome)(completo)?|vollstandigername|naam|氏名|фио)$/;
const GIVEN_NAME =
	/^((student)?(first|given|fore)(names?)?|名|vorname|prenoms?|nombres|voornaam|imie|fornamn|fornavn|etunimi|имя)$/;
const FAMILY_NAME =
	/^((student)?(last|family|sur)(name)?|姓氏?|nachname|familienname|nom(defamille|dusage|usuel|denaissance|patronymique)|apellidos?|sobrenome|apelido|cognome|achternaam|nazwisko|efternamn|e[ft]ternavn|sukunimi|фамилия)$/;
/** Matches rows in a Canvas export that aren't real students. */
const NOT_A_STUDENT = /^(points possible|student, test)$/i;
/** Matches the label of a row that sums up the others. */
const TOTAL =
	/^(?:(?:total )?(?:number|no\.) of|(?:grand |sub)?totale?s?|sum|count|average|summe|(?:ins)?gesamt|anzahl|moyenne|promedio|итого|всего|[合总共小]\s*[计計]|(?:总|学生|学员|班级)?人数|平均[分值]?)(?: (?:students|learners|participants|teilnehmer)|人数)?(?:[\s:：]*\d.*|[:：]?)$/i;
/** Matches what no name looks like: a number or a count, a label with a colon, or a Markdown heading. */
const NO_NAME =
	/^(?:\P{L}+$|[(（]?共?\s*\d{1,4}\s*(?:[人名位]|\p{Ll}+(?![\p{L}\d@._])).*|#+ |[^:：]+[:：]|(?:page|第) ?\d)/u;

/** @param encodings the encodings to try if the file isn't Unicode */
export async function readNameList(file: Blob, encodings: readonly string[]): Promise<NameList | ListProblem> {
	if (file.size > LIMITS.bytes) return 'large';
	const bytes = new Uint8Array(await file.arrayBuffer());
	try {
		const text = decodeText(bytes, encodings);
		// Detect Excel's "CSV (Macintosh)" format by its CR line endings and its accented letters in the range 0x80–0x9F.
		const isMac =
			bytes.includes(13) &&
			!bytes.includes(10) &&
			text.length === bytes.length &&
			bytes.some((byte) => byte >> 5 === 4);
		return parseNameList(isMac ? new TextDecoder('macintosh').decode(bytes) : text);
	} catch (error) {
		if (error instanceof NotTextError) return 'workbook';
		throw error;
	}
}

export function parseNameList(text: string): NameList | ListProblem {
	if (text.length > LIMITS.bytes) return 'large';
	const { rows: all, hasHeadings } = rosterRows(text);
	if (all.length > 2 * LIMITS.rows) return 'large';
	// A single line of headings looks like a list of names.
	if (!/[\r\n]/.test(text.trim()) && namedColumns(all.flat()).length > 0) return 'empty';
	// Find the header row, which may follow a title, and be repeated on each page. No other row may have its heading,
	// because "Student" can also be a role on every row.
	const isHeading = (row: string[], column: number): boolean =>
		all.every((other) => other[column] !== row[column] || other.join() === row.join());
	const named = all.slice(0, 10).findIndex((row) => namedColumns(row).some((column) => isHeading(row, column)));
	const at = named < 0 && hasHeadings ? 0 : named;
	const headings = all[at] ?? [];
	const body = all
		.slice(at + 1)
		.filter((row) => row.join() !== headings.join())
		.map((row) => row.slice(0, LIMITS.columns));
	if (body.length > LIMITS.rows) return 'large';
	const columns = named < 0 ? likelyColumns(body) : namedColumns(headings);
	const names = body.map((row) => nameIn(row, columns));
	const isRare = 2 * names.filter((name) => NO_NAME.test(name)).length <= names.length;
	const remarks = new Set(body.filter((row, i) => isTotal(row) || (isRare && NO_NAME.test(names[i]!))));
	const rows = body.filter((row) => !remarks.has(row));
	// A Markdown table must have headings, so people put the first learner there.
	if (named < 0 && WHOLE_NAME.test(nameIn(headings, columns))) remarks.add(headings);
	const list = { headings, rows, columns, skipped: [...remarks].map((row) => row.filter(Boolean).join(' ')) };
	return namesIn(list).length > 0 ? list : 'empty';
}

/** Returns a cell that's left out although it may be a learner, because a roster without headings has several per line. */
export function unusedName({ headings, rows, columns }: NameList): string | undefined {
	if (headings.length > 0) return undefined;
	const others = rows.flatMap((row) => row.filter((cell, i) => !columns.includes(i) && WHOLE_NAME.test(cell)));
	return new Set(others).size === others.length ? others[0] : undefined;
}

const nameIn = (row: readonly string[], columns: readonly number[]): string =>
	columns
		.map((column) => row[column] ?? '')
		.join(' ')
		.trim();

export function namesIn({ rows, columns }: NameList): string[] {
	const names = rows.map((row) => nameIn(row, columns));
	// Remove spaces inside Chinese names, because two-character names are often padded to three.
	return names
		.filter((name) => name !== '' && !NOT_A_STUDENT.test(name))
		.map((name) => name.replace(/(?<=\p{sc=Han}) (?=\p{sc=Han})/gu, ''));
}

function isTotal(row: readonly string[]): boolean {
	const [first = '', ...others] = row.filter(Boolean);
	// "Sum" is also a family name, which then has a given name beside it.
	return TOTAL.test(first) && (/\p{sc=Han}/u.test(first) || others.every((cell) => /^\P{L}*\d/u.test(cell)));
}

function namedColumns(row: readonly string[]): number[] {
	const words = row.map((cell) => cell.toLowerCase().normalize('NFD').replace(/\P{L}/gu, ''));
	const [whole = -1, given = -1, family = -1] = [FULL_NAME, GIVEN_NAME, FAMILY_NAME].map((heading) =>
		words.findIndex((word, i) => heading.test(word) && !/[\d#]/.test(row[i]!))
	);
	// If there's a column for only the given or family name, treat the "Name" column as the other part.
	const parts = [...new Set([given < 0 ? whole : given, family < 0 ? whole : family])].filter((column) => column >= 0);
	return words[family]?.startsWith('姓') ? parts.reverse() : parts;
}

/**
 * Guesses the name columns of a roster without headings: the first text column, plus the next if names are split across
 * two.
 */
function likelyColumns(rows: readonly (readonly string[])[]): number[] {
	const cellsOf = (column: number): string[] => rows.map((row) => row[column] ?? '');
	const mostly = (column: number, pattern: RegExp): boolean =>
		2 * cellsOf(column).filter((cell) => pattern.test(cell)).length > rows.length;
	const isNames = (column: number): boolean =>
		mostly(column, /^\p{L}[^@\d]+$/u) && 2 * new Set(cellsOf(column)).size > rows.length;
	const first = Array.from({ length: LIMITS.columns }, (_, column) => column).find(isNames) ?? 0;
	return isNames(first + 1) && !mostly(first, / |\p{sc=Han}{2}/u) ? [first, first + 1] : [first];
}
