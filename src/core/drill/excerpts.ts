import { linesOf } from './lines.ts';
import type { Source } from './order.ts';
import { changesOf } from './patches/diff.ts';

/** A line of a stack file. An added one has no number. */
export interface Row {
	sign: ' ' | '>' | '+' | '-';
	number: number | undefined;
	text: string;
}

const MOST_INNER_LINES = 4;

const isBlank = ({ text }: Row): boolean => /^\s*(#|$)/.test(text);
/** The items of a list needn't be indented. */
const depthOf = ({ text }: Row): number => /^\s*-?/.exec(text)![0].length;

/** The marked rows, with the keys that lead to them. Their neighbours would say less, and they can have passwords. */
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

/** A line, with its value if that's a short block of settings for the swarm. */
export function excerptOf({ text }: Source, line: number): Row[] {
	const rows = linesOf(text).map((one, i): Row => ({ sign: i + 1 === line ? '>' : ' ', number: i + 1, text: one }));
	const own = rows[line - 1];
	if (!own || isBlank(own)) return [];
	const later = rows.slice(line).filter((row) => !isBlank(row));
	const end = later.findIndex((row) => depthOf(row) <= depthOf(own));
	const inner = end < 0 ? later : later.slice(0, end);
	const isTelling = /^\s*(ports|volumes|placement|constraints|reservations|cap_drop|\w+_(config|policy)):/.test(
		own.text
	);
	return [...withParents(rows), ...(isTelling && inner.length <= MOST_INNER_LINES ? inner : [])];
}

/** What a patch changes in each file. */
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
