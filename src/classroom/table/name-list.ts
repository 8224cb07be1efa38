// Finds the names in a roster, as spreadsheets and learning platforms save it.
import { dsvFormat } from 'd3';
import { NotTextError, textIn } from '../../common/text-in.ts';

const MOST = { bytes: 1_000_000, rows: 2000, columns: 30 };

export type ListProblem = 'workbook' | 'large' | 'empty';

export interface NameList {
	/** Empty if there are none. */
	headings: string[];
	rows: string[][];
	/** Indexes of the columns that make up a name. */
	columns: number[];
}

// Headings in small letters, without accents, spaces and punctuation. A spreadsheet needn't be in the page's language.
const WHOLE =
	/^((full|display|students?|learner|participant)?names?|(student|learner|participant)s?|(学生|学员)?姓名|学生|学员|名字|nom(complet|e?t?prenom)?|prenome?t?nom|(nombre|nome)(completo)?|vollstandigername|naam|氏名|фио)$/;
const GIVEN =
	/^((student)?(first|given|fore)(names?)?|名|vorname|prenoms?|nombres|voornaam|imie|fornamn|fornavn|etunimi|имя)$/;
const FAMILY =
	/^((student)?(last|family|sur)(name)?|姓氏?|nachname|familienname|nom(defamille|dusage|usuel|denaissance|patronymique)|apellidos?|sobrenome|apelido|cognome|achternaam|nazwisko|efternamn|e[ft]ternavn|sukunimi|фамилия)$/;
/** Canvas has these among its students. */
const NOBODY = /^(points possible|student, test)$/i;

/** @param encodings what it may be in if it isn't Unicode */
export async function listInFile(file: Blob, encodings: readonly string[]): Promise<NameList | ListProblem> {
	if (file.size > MOST.bytes) return 'large';
	const bytes = new Uint8Array(await file.arrayBuffer());
	try {
		const text = textIn(bytes, encodings);
		// Excel's "CSV (Macintosh)" ends lines with CR alone, and has its accents where Windows has these signs.
		const isMac =
			bytes.includes(13) &&
			!bytes.includes(10) &&
			text.length === bytes.length &&
			bytes.some((byte) => byte >> 5 === 4);
		return listIn(isMac ? new TextDecoder('macintosh').decode(bytes) : text);
	} catch (error) {
		if (error instanceof NotTextError) return 'workbook';
		throw error;
	}
}

export function listIn(text: string): NameList | ListProblem {
	if (text.length > MOST.bytes) return 'large';
	let all = rowsIn(text);
	// "Ana Lima, Ben Okafor, Cleo Park"
	if (all.length === 1 && all[0]!.length > 2 && !text.includes('\t') && namedColumns(all[0]!).length === 0)
		all = all[0]!.map((cell) => [cell]);
	// A title may come first. If "Student" is in a column again and again, it's a role.
	const isHeading = (row: string[], column: number): boolean =>
		all.filter((other) => other[column] === row[column]).length === 1;
	const at = all.slice(0, 10).findIndex((row) => namedColumns(row).some((column) => isHeading(row, column)));
	const headings = all[at] ?? [];
	const rows = all.slice(at + 1).map((row) => row.slice(0, MOST.columns));
	if (rows.length > MOST.rows) return 'large';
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
	// Names with two characters are often padded to the width of three.
	return names
		.filter((name) => name !== '' && !NOBODY.test(name))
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
	const [whole = -1, given = -1, family = -1] = [WHOLE, GIVEN, FAMILY].map((heading) =>
		words.findIndex((word, i) => heading.test(word) && !/[\d#]/.test(row[i]!))
	);
	// Next to one part of a name, "Name" is the other part.
	const parts = [...new Set([given < 0 ? whole : given, family < 0 ? whole : family])].filter((column) => column >= 0);
	return words[family]?.startsWith('姓') ? parts.reverse() : parts;
}

/** Without headings: the first column with words, and the next one too if that holds the other half of the names. */
function likelyColumns(rows: readonly (readonly string[])[]): number[] {
	const cellsOf = (column: number): string[] => rows.map((row) => row[column] ?? '');
	const mostly = (column: number, pattern: RegExp): boolean =>
		2 * cellsOf(column).filter((cell) => pattern.test(cell)).length > rows.length;
	const isNames = (column: number): boolean =>
		mostly(column, /^\p{L}[^@\d]+$/u) && 2 * new Set(cellsOf(column)).size > rows.length;
	const first = Array.from({ length: MOST.columns }, (_, column) => column).find(isNames) ?? 0;
	return isNames(first + 1) && !mostly(first, / |\p{sc=Han}{2}/u) ? [first, first + 1] : [first];
}
