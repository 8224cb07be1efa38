import { linesOf } from './lines.ts';
import type { Source } from '../input.ts';
import { changesOf } from '../patches/diff.ts';

/** A line in an excerpt or diff of a stack file. Added lines have no `number`. */
export interface Row {
	sign: ' ' | '>' | '+' | '-';
	number: number | undefined;
	text: string;
}

const MAX_INNER_LINES = 4;

const isBlank = ({ text }: Row): boolean => /^\s*(#|$)/.test(text);
/** Returns a line's indentation. A leading dash counts as indentation, because YAML list items needn't be indented. */
const depthOf = ({ text }: Row): number => /^\s*-?/.exec(text)![0].length;

/**
 * Returns the marked rows and their parent YAML keys. Neighbouring lines are omitted, because they're less useful and
 * may contain passwords.
 */
function withParents(rows: readonly Row[]): Row[] {
	const shown = new Set<Row>();
	let parents: Row[] = [];
	for (const row of rows) {
		if (!isBlank(row)) parents = [...parents.filter((parent) => depthOf(parent) < depthOf(row)), row];
		if (row.sign === ' ') continue;
		shown.add(row);
		if (!isBlank(row)) for (const parent of parents) if (!parent.text.startsWith('services:')) shown.add(parent);
	}
	return rows.filter((row) => shown.has(row));
}

/**
 * Returns an excerpt with the given line and its parent keys. For keys such as `ports` or `placement`, includes the
 * nested lines if there are only a few.
 */
export function excerptOf({ text }: Source, line: number): Row[] {
	const rows = linesOf(text).map((one, i): Row => ({ sign: i + 1 === line ? '>' : ' ', number: i + 1, text: one }));
	const own = rows[line - 1];
	if (!own || isBlank(own)) return [];
	const later = rows.slice(line).filter((row) => !isBlank(row));
	const end = later.findIndex((row) => depthOf(row) <= depthOf(own));
	const inner = end < 0 ? later : later.slice(0, end);
	const showsValue = /^\s*(ports|volumes|placement|constraints|reservations|cap_drop|\w+_(config|policy)):/.test(
		own.text
	);
	return [...withParents(rows), ...(showsValue && inner.length <= MAX_INNER_LINES ? inner : [])];
}

/** Returns the diff rows for each file that a patch changes. */
export function changedRows(before: readonly Source[], after: readonly Source[]): { name: string; rows: Row[] }[] {
	return changesOf(before, after, Infinity).map(({ index, hunks }) => {
		let number = 0;
		const rows = hunks
			.flatMap(({ lines }) => lines)
			.map((line): Row => {
				const sign = line[0] as Row['sign'];
				return { sign, number: sign === '+' ? undefined : ++number, text: line.slice(1) };
			});
		return { name: before[index]!.name, rows: withParents(rows) };
	});
}
