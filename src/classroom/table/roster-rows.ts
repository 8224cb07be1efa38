// Splits a roster's text into rows and cells. It can be CSV, a Markdown table, an email's recipients or a plain list.
import { dsvFormat } from 'd3';

const ADDRESS_PART = String.raw`[^\s@<>()（）[\],;，；、"]+`;
const ADDRESS = `${ADDRESS_PART}@${ADDRESS_PART}`;
const BRACKETED_ADDRESS = new RegExp(String.raw`[<(（[](?:mailto:)?${ADDRESS}[>)）\]]`, 'g');
const LIST_SIGN = /[,;，；、]/;
/** Matches the line under a Markdown table's headings, and the borders of tables that programs print. */
const RULE = /^[\s|:+]*[-=][\s|:+=-]+$/;
/** Matches a name of several words, or a Chinese one. */
export const WHOLE_NAME = /^(?:\p{L}[\p{L}\p{M}.'’-]*(?: [\p{L}\p{M}.'’-]+)+|[\p{sc=Han}·]{2,})$/u;

const NUMBER = String.raw`(?<number>[A-Za-z]{0,3}\d{3}[\dA-Za-z-]{0,12})`;
const NAME = String.raw`(?<name>\p{L}[^\d:：]{0,100}?)`;
const BESIDE_NUMBER = new RegExp(`^(?:${NUMBER}[ ,;，:–-]{1,3}${NAME}|${NAME}[ ,;，(（#–-]{1,3}${NUMBER}[)）]?)$`, 'u');

export interface RosterRows {
	rows: string[][];
	/** True if the text itself marks the first row as headings. */
	hasHeadings: boolean;
}

export function rosterRows(given: string): RosterRows {
	const [hint = '', sign] = /^\ufeff?(?:"?sep=(.)"?[\r\n]+)?/i.exec(given) ?? [];
	const text = given.slice(hint.length).replace(/^```\w*\r?$/gm, '');
	const lines = text.split(/[\r\n]+/).filter((line) => line.trim() !== '');
	const table = markdownTable(lines);
	const list = sign || text.includes('\t') ? undefined : (recipientsIn(lines) ?? runningList(lines));
	const rows = table?.rows ?? list?.map((name) => [name]) ?? separatedRows(text, sign);
	const cleaned = rows.map((row) => row.map(cleanCell)).filter((row) => row.some(Boolean) && !RULE.test(row.join('')));
	return {
		rows: withNumbersApart(cleaned),
		hasHeadings: table?.hasHeadings ?? false
	};
}

/** Gives the numbers in lines such as "0042 Ana Lima" and "Ana Lima (0042)" a column of their own, after the names. */
function withNumbersApart(rows: string[][]): string[][] {
	if (rows.some((row) => row.length > 2 || /^\D+$/.test(row[1] ?? ''))) return rows;
	const apart = rows.map((row) => {
		const { name, number } = (row[1] ? undefined : BESIDE_NUMBER.exec(row[0]!)?.groups) ?? {};
		return name && number ? [name, number] : row;
	});
	// In "Student 001", the number is a part of the name.
	return 2 * new Set(apart.map(([name]) => name)).size > rows.length ? apart : rows;
}

function markdownTable(all: readonly string[]): RosterRows | undefined {
	const lines = all.filter((line) => line.includes('|'));
	if (!lines.some((line) => RULE.test(line) || /^\s*\|.*\|\s*$/.test(line))) return undefined;
	const rows = lines.map((line) => line.replace(/^\s*\||\|\s*$/g, '').split(/(?<!\\)\|/));
	return { rows, hasHeadings: RULE.test(lines[1] ?? '') && /\p{L}/u.test(lines[0]!) };
}

/** Reads recipients such as `Ana Lima <a@example.org>; Okafor, Ben <b@example.org>`. */
function recipientsIn(lines: readonly string[]): string[] | undefined {
	const text = lines.map((line) => line.replace(/^\s*(?:to|b?cc|an|收件人|抄送)\s*[:：]/i, '')).join('\n');
	// An address in a cell of its own, or with further cells behind it, belongs to a table.
	const isList = (line: string): boolean =>
		/[^\s,;]\s*</.test(line) && (line.split('@').length > 2 || !/[,;]\s*[^\s,;]/.test(line.split('@')[1]!));
	const withAddress = text.split('\n').filter((line) => line.search(BRACKETED_ADDRESS) >= 0);
	if (withAddress.length === 0 || !withAddress.every(isList) || (lines.length > 1 && !/[@<]/.test(lines[0]!)))
		return undefined;
	// Outlook doesn't quote "Okafor, Ben", so a comma only ends a recipient after an address.
	return text
		.replace(/\n(?= *<)/g, ' ')
		.replace(/(@[^\s@,，、;]*)\s*[,，、]/g, '$1;')
		.split(/[;；\n]/);
}

/** Reads names that follow each other within lines, as in "Ana Lima, Ben Okafor". Returns undefined for a table. */
function runningList(lines: readonly string[]): string[] | undefined {
	const [only = ''] = lines.length === 1 ? lines : [];
	if (/^\s*"[^"\d@]+"(?:\s*[,;]\s*"[^"\d@]+")+\s*$/.test(only)) return only.split('"').filter((_, i) => i % 2 === 1);
	if (lines.some((line) => line.includes('"'))) return undefined;
	// Two Chinese words can also be one name, but then they wouldn't be a whole roster.
	if (/^\p{sc=Han}{2,}\s+\p{sc=Han}{2,}$/u.test(only.trim())) return only.trim().split(/\s+/);
	const sign = /[;；]/.test(only) ? /[;；]/ : LIST_SIGN;
	const rows = lines.map((line) =>
		line
			.replace(/^[^,;，；、:：]*[:：](?=.*[,;，；、])/, '')
			.replace(/(?<=\p{L}{2})[.。]\s*$/u, '')
			.split(sign)
			.flatMap((cell) => cell.split(/ (?:and|&) /))
			.flatMap((cell) => (/^\s*\p{sc=Han}{2,}(?:\s+\p{sc=Han}{2,}){2,}\s*$/u.test(cell) ? cell.split(/\s+/) : cell))
			.map(cleanCell)
	);
	const names = rows.flat().filter(Boolean);
	if (rows.length === 1) {
		// "Lima, Ana" is one name, and "Ana Lima, 17, a@example.org" is one row.
		const isOneName = names.length === 2 && !WHOLE_NAME.test(names[0]!) && !/[;；、]| and /.test(only);
		const hasData = names.some((name) => name.includes('@') || !/\p{L}/u.test(name));
		return isOneName || hasData || names.length < 2 ? undefined : names;
	}
	const isTable =
		rows.every(({ length }) => length === rows[0]!.length) && !lines.some((line) => /、|[,，]\s*$/.test(line));
	const hasEmptyColumn = lines.every((line) => /,\s*$/.test(line)) && !lines.some((line) => /, \S/.test(line));
	const areNames = names.every((name) => WHOLE_NAME.test(name)) && new Set(names).size === names.length;
	return areNames && !hasEmptyColumn && (!isTable || !lines.some((line) => LIST_SIGN.test(line))) ? names : undefined;
}

function separatedRows(text: string, named: string | undefined): string[][] {
	const lines = text
		.replace(/"[^"]*"/g, '')
		.split(/[\r\n]+/, 50)
		.filter(Boolean);
	const signs = ['\t', ';', ',', '，', '；', '、', '|'];
	const sign =
		signs.find((one) => one === named) ??
		signs.find((one) => 2 * lines.filter((line) => line.includes(one)).length > lines.length);
	return dsvFormat(sign ?? '\t').parseRows(text);
}

/** Removes list markers, Markdown, quotes, and an email address beside a name. */
function cleanCell(cell: string): string {
	const text = cell
		.replace(/\s+/g, ' ')
		.trim()
		.replace(/^(\d+[.)] |\d+、|[-*•+] (\[[ xX]\] )?|'(?=[=+@\d-])|#(?=[a-zA-Z]{0,5}\d))/, '')
		.replace(/^(\d+)[.,]0$/, '$1')
		.replace(/^="(.*)"$/, '$1')
		.replace(/^\[(.+)\]\(\S+\)$/, '$1')
		.replace(/^(\*\*?|__|`)(.+)\1$/, '$2');
	if (!text.includes('@')) return text;
	const name = text
		.replace(BRACKETED_ADDRESS, '')
		.replace(new RegExp(`(?:^| )${ADDRESS}`, 'g'), '')
		.replace(/^[\s"':–-]+|(?<![\s"',;:–-])[\s"',;:–-]+$/g, '');
	return name || text.replace(/^<|>$/g, '');
}
