import { diffLines } from '../../formats/diff.ts';
import type { FileLocation } from '../../world/file-inputs.ts';
import { LESSON_LIMITS } from '../lesson-limits.ts';
import { playNow } from '../run/player.ts';
import { applyChange } from './apply-change.ts';
import { HUNK_SEPARATOR, type FileChange } from './change.ts';
import { parseLine } from './find-lines.ts';

/** A file's content before and after it was saved. */
export interface Edit extends FileLocation {
	/** The previous content, or undefined for a new file. */
	before: string | undefined;
	text: string;
}

/** Longer files aren't diffed, because diffing takes quadratic time. */
const MAX_LINES = 2000;

const linesOf = (text: string): string[] => (text === '' ? [] : text.replace(/\n$/, '').split('\n'));

/**
 * Converts an edit to a lesson's diff format. Returns undefined if the diff is too large or wouldn't reproduce the
 * edit.
 */
export function changeOf({ machine, path, before, text }: Edit): FileChange | undefined {
	const [old, lines] = [linesOf(before ?? ''), linesOf(text)];
	if (Math.max(old.length, lines.length) > MAX_LINES) return undefined;
	const change: FileChange =
		old.length === 0
			? { machine, path, lines: lines.map((line) => `+${line}`), isNew: true }
			: { machine, path, lines: diffOf(old, lines) };
	if (change.lines.length === 0 || change.lines.length > LESSON_LIMITS.changeLines) return undefined;
	const applied = applyChange(change, before);
	const bare = (one: string): string => one.replace(/\n\s*\n/g, '\n').trimEnd();
	return applied.is === 'new' && bare(applied.text) === bare(text) ? change : undefined;
}

function diffOf(old: readonly string[], lines: readonly string[]): string[] {
	const hunks = playNow(diffLines(old, lines)).flatMap(({ from, to }) => {
		const rows = [...old.slice(...from).map((line) => `-${line}`), ...lines.slice(...to).map((line) => `+${line}`)];
		const first = rows.find((row) => row.slice(1).trim() !== '');
		if (first === undefined) return [];
		const above = contextLines(lines.slice(0, to[0]), parseLine(first.slice(1)).level, from[0] === from[1]);
		return [[...above.map((line) => ` ${line}`), ...rows]];
	});
	return hunks.flatMap((rows, i) => (i === 0 ? rows : [HUNK_SEPARATOR, ...rows]));
}

/**
 * Returns the context lines for a hunk: the ancestors of a line at the given nesting level.
 * @param withSibling true to include the preceding sibling too
 */
function contextLines(above: readonly string[], level: number, withSibling: boolean): string[] {
	const context: string[] = [];
	let inside = level;
	for (const text of above.toReversed()) {
		const line = parseLine(text);
		if (line.isTrivia || line.level > inside || (line.level === inside && (context.length > 0 || !withSibling)))
			continue;
		context.unshift(text);
		inside = line.level;
	}
	return context;
}
