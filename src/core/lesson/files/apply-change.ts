import { hunksOf, type ChangeResult, type FileChange, type ChangeConflict } from './change.ts';
import { withoutComment, normalized, findLines, keyOf, parseLine, type Line, type LinePattern } from './find-lines.ts';

interface DiffRow {
	mark: string;
	line: Line;
	/** The line's original text, including its indentation. */
	written: string;
}

/** A diff row with its line index and indentation in the file. */
type MatchedRow = DiffRow & { at: number; indent: number };

/**
 * Applies a diff to a file that the learner may have edited. Either all hunks are applied or none.
 * @param text the file's content, or undefined if the file doesn't exist
 */
export function applyChange(change: FileChange, text: string | undefined): ChangeResult {
	if (change.isNew) return createFile(change, text);
	if (text === undefined) return { is: 'no file' };
	const hunks = hunksOf(change).map((hunk) =>
		hunk.map((row): DiffRow => ({ mark: row.charAt(0), line: parseLine(row.slice(1)), written: row.slice(1) }))
	);
	const newline = text.includes('\r\n') ? '\r\n' : '\n';
	const before = text === '' ? [] : text.replace(/\r?\n$/, '').split(newline);
	let lines = before;
	for (const rows of hunks) {
		const next = applyHunk(lines, rows);
		if (typeof next === 'string') return { is: next };
		lines = next;
	}
	const file = lines.map(parseLine);
	const numbers = hunks.flatMap((rows) => changedLines(file, rows));
	if (lines === before) return { is: 'there', lines: numbers };
	return { is: 'new', text: lines.map((line) => line + newline).join(''), lines: numbers };
}

function createFile({ lines }: FileChange, text: string | undefined): ChangeResult {
	const wanted = lines.map((line) => `${line.slice(1)}\n`).join('');
	if (text === undefined || text.trim() === '') return { is: 'new', text: wanted, lines: [] };
	const [own, shown] = [text, wanted].map((one) =>
		one
			.split('\n')
			.map(parseLine)
			.filter(({ isTrivia: isLoose }) => !isLoose)
	) as [Line[], Line[]];
	const same = shown.map((line) => ({ line, by: withoutComment }));
	const isThere = text === wanted || (own.length === shown.length && findLines(own, same).length > 0);
	return isThere ? { is: 'there', lines: [] } : { is: 'exists' };
}

/**
 * Filters out blank rows and rows with the given mark. Dropping `+` gives the old lines, and dropping `-` gives the new
 * lines.
 */
const without = (rows: readonly DiffRow[], mark: string): DiffRow[] =>
	rows.filter((row) => row.mark !== mark && row.line.text !== '');

/**
 * Converts diff rows to search patterns. Removed lines must also match in their trailing comments, so that a learner's
 * comment is never deleted.
 */
const wantedOf = (rows: readonly DiffRow[]): LinePattern[] =>
	rows.map(({ mark, line }) => ({ line, by: mark === '-' ? normalized : withoutComment }));

/** Applies one hunk. Returns `lines` itself if the hunk is already applied, or the reason if it can't be applied. */
function applyHunk(lines: string[], rows: readonly DiffRow[]): string[] | ChangeConflict {
	const file = lines.map(parseLine);
	const old = without(rows, '+');
	const before = findLines(file, wantedOf(old));
	const after = findLines(file, wantedOf(without(rows, '-')));
	const adds = rows.some(({ mark, line }) => mark === '+' && line.text !== '');
	const removes = old.some(({ mark }) => mark === '-');
	if (before.length > 1) return 'ambiguous';
	if (adds && after.length > 0 && (!removes || before.length === 0)) return lines;
	if (before[0] || old.length === 0) return applyHunkAt(lines, rows, before[0] ?? []);
	if (adds || (after.length === 0 && old.some(({ mark }) => mark === ' '))) return 'differs';
	// The lines to remove weren't found. That's a conflict only if their keys still exist with other values.
	const byKey = old.map(({ line }) => ({ line, by: (one: Line) => keyOf(one) ?? withoutComment(one) }));
	return findLines(file, byKey).length > 0 ? 'differs' : lines;
}

/**
 * Applies a hunk at a known position.
 * @param found the file's line indexes of the hunk's context and removed rows. If empty, the new lines are appended.
 */
function applyHunkAt(
	lines: readonly string[],
	rows: readonly DiffRow[],
	found: readonly number[]
): string[] | ChangeConflict {
	const file = lines.map(parseLine);
	const known = without(rows, '+').map((row, i): MatchedRow => ({
		...row,
		at: found[i]!,
		indent: file[found[i]!]!.indent
	}));
	const blank = lines.some((line) => line.startsWith('\t')) && !lines.some((line) => line.startsWith(' ')) ? '\t' : ' ';
	const result: string[] = [];
	const added: number[] = [];
	const seen: MatchedRow[] = [];
	/** Index of the next line to copy from the file. */
	let next = 0;
	let count = 0;
	const copyUpTo = (end: number): void => {
		result.push(...lines.slice(next, end));
		next = Math.max(next, end);
	};
	copyUpTo(found[0] ?? lines.length);
	for (const [i, row] of rows.entries()) {
		if (row.mark === '+') {
			const first = rows.slice(i).find(({ mark, line }) => mark === '+' && line.text !== '') ?? row;
			const indent = indentOf(first, seen, known, file);
			// Insert the new line after the children of the preceding context line.
			if (seen.at(-1)?.mark === ' ')
				copyUpTo(endOfDeeper(file, next, indent + (first.line.level % 1), found[count] ?? file.length));
			added.push(result.length);
			const hasOwnTabs = row.written.startsWith('\t');
			result.push(row.line.text === '' ? '' : hasOwnTabs ? row.written : blank.repeat(indent) + row.line.text);
			if (row.line.text !== '') seen.push({ ...row, at: -1, indent });
		} else if (row.line.text !== '') {
			const placed = known[count++]!;
			copyUpTo(placed.at + (row.mark === '-' ? 0 : 1));
			next = placed.at + 1;
			seen.push(placed);
			if (row.mark === '-' && leavesOrphans(file, placed, rows.slice(i + 1), found)) return 'differs';
		} else if (row.mark === '-' && file[next]?.text === '') next++;
	}
	copyUpTo(lines.length);
	const all = result.map(parseLine);
	return added.some((at) => hasDuplicateKey(all, at, added)) ? 'differs' : result;
}

/**
 * Returns the indentation for an added line. The line is aligned with its siblings in the file. Without siblings, it
 * keeps the diff's offset from its parent.
 */
function indentOf(
	{ line }: DiffRow,
	seen: readonly MatchedRow[],
	known: readonly MatchedRow[],
	file: readonly Line[]
): number {
	const above = seen.findLast((row) => !row.line.isTrivia && row.line.level <= line.level);
	if (!above) {
		const like = known.find((row) => row.line.level === line.level) ?? known[0];
		return line.indent === 0 && like?.line.indent !== 0
			? 0
			: Math.max(0, line.indent + (like ? like.indent - like.line.indent : 0));
	}
	if (above.line.level < line.level && above.at >= 0) {
		const at = file.findIndex(({ isTrivia: isLoose }, i) => i > above.at && !isLoose);
		const isReplaced = known.some((row) => row.at === at && row.line.level !== line.level);
		if (file[at] && file[at].level > file[above.at]!.level && !isReplaced) return file[at].indent;
	}
	return above.indent + line.indent - above.line.indent;
}

/** Skips the lines from `start` that are nested deeper than `level`, and returns the next index, up to `most`. */
function endOfDeeper(file: readonly Line[], start: number, level: number, most: number): number {
	let end = start;
	for (let at = start; at < most && (file[at]!.isTrivia || file[at]!.level > level); at++)
		if (!file[at]!.isTrivia) end = at + 1;
	return end;
}

/** Returns true if removing a line would leave behind child lines that the diff doesn't mention. */
function leavesOrphans(
	file: readonly Line[],
	removed: MatchedRow,
	rest: readonly DiffRow[],
	found: readonly number[]
): boolean {
	if (removed.line.isTrivia || rest.some(({ mark, line }) => mark === '+' && line.level === removed.line.level))
		return false;
	const end = endOfDeeper(file, removed.at + 1, file[removed.at]!.level, file.length);
	return file.some(({ isTrivia: isLoose }, at) => at > removed.at && at < end && !isLoose && !found.includes(at));
}

/** Returns true if an added line duplicates a key in the same block. */
function hasDuplicateKey(file: readonly Line[], at: number, added: readonly number[]): boolean {
	const line = file[at]!;
	const key = keyOf(line);
	if (key === undefined) return false;
	return [-1, 1].some((way) => {
		for (let i = at + way; file[i] && (file[i]!.isTrivia || file[i]!.level >= line.level); i += way)
			if (file[i]!.level === line.level && keyOf(file[i]!) === key && !added.includes(i)) return true;
		return false;
	});
}

/** Returns the line numbers of a hunk's added lines, or of its context lines if it only removes lines. */
function changedLines(file: readonly Line[], rows: readonly DiffRow[]): number[] {
	const kept = without(rows, '-');
	const found = findLines(file, wantedOf(kept)).at(-1) ?? [];
	const isChanged = (i: number): boolean => kept[i]!.mark === '+' || kept.every(({ mark }) => mark === ' ');
	return found.flatMap((at, i) => (isChanged(i) ? [at + 1] : []));
}
