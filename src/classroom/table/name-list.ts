// Extracts learners' names from a roster exported by a spreadsheet or learning platform.
import { dsvFormat } from 'd3';
import { NotTextError, decodeText } from '../../common/decode-text.ts';

const LIMITS = { bytes: 1_000_000, rows: 2000, columns: 30 };

export type ListProblem = 'workbook' | 'large' | 'empty';

export interface NameList {
	/** The header row, or an empty array if the roster has none. */
	headings: string[];
	rows: string[][];
	/** Indexes of the columns that make up a name. */
	columns: number[];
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
	let all = rowsIn(text);
	// Treat a single line such as "Ana Lima, Ben Okafor, Cleo Park" as one name per cell.
	if (all.length === 1 && all[0]!.length > 2 && !text.includes('\t') && namedColumns(all[0]!).length === 0)
		all = all[0]!.map((cell) => [cell]);
	// Find the header row, which may follow a title. A heading must be unique in its column, because "Student" can also
	// be a role on every row.
	const isHeading = (row: string[], column: number): boolean =>
		all.filter((other) => other[column] === row[column]).length === 1;
	const at = all.slice(0, 10).findIndex((row) => namedColumns(row).some((column) => isHeading(row, column)));
	const headings = all[at] ?? [];
	const rows = all.slice(at + 1).map((row) => row.slice(0, LIMITS.columns));
	if (rows.length > LIMITS.rows) return 'large';
	const list = { headings, rows, columns: at < 0 ? likelyColumns(rows) : namedColumns(headings) };
	return namesIn(list).length > 0 ? list : 'empty';
}

export function namesIn({ rows, columns }: NameList): string[] {
	const names = rows.map((row) =>
		columns
			.map((column) => row[column] ?? '')
			.join(' ')
			.trim()
	);
	// Remove spaces inside Chinese names, because two-character names are often padded to three.
	return names
		.filter((name) => name !== '' && !NOT_A_STUDENT.test(name))
		.map((name) => name.replace(/(?<=\p{sc=Han}) (?=\p{sc=Han})/gu, ''));
}

function rowsIn(given: string): string[][] {
	const [hint = '', named] = /^\ufeff?(?:"?sep=(.)"?[\r\n]+)?/i.exec(given) ?? [];
	const text = given.slice(hint.length);
	const lines = text
		.replace(/"[^"]*"/g, '')
		.split(/[\r\n]+/, 50)
		.filter(Boolean);
	const signs = ['\t', ';', ',', '，', '、', '|'];
	const sign =
		signs.find((one) => one === named) ??
		signs.find((one) => 2 * lines.filter((line) => line.includes(one)).length > lines.length);
	return dsvFormat(sign ?? '\t')
		.parseRows(text)
		.map((row) =>
			row.map((cell) =>
				cell
					.replace(/\s+/g, ' ')
					.trim()
					.replace(/^(\d+[.)] |\d+、|[-*•] |'(?=[=+@\d-]))/, '')
			)
		)
		.filter((row) => row.some(Boolean));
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
