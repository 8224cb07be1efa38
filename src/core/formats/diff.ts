import { requireMemory } from '../sim/limits/limits.ts';
import { work, type Process } from '../sim/process.ts';

/**
 * A diff hunk: the lines `from` in the old file are replaced by the lines `to` in the new file. Ranges are zero-based
 * and exclude their end.
 */
export interface Change {
	from: [start: number, end: number];
	to: [start: number, end: number];
}

/** Computes a line diff. Skips the common prefix and suffix, and finds the longest common subsequence of the rest. */
export function* diffLines(a: readonly string[], b: readonly string[]): Process<Change[]> {
	let start = 0;
	while (start < a.length && a[start] === b[start]) start++;
	let [endA, endB] = [a.length, b.length];
	while (endA > start && endB > start && a[endA - 1] === b[endB - 1]) [endA, endB] = [endA - 1, endB - 1];
	const width = endB - start + 1;
	requireMemory(4 * width * (endA - start + 1));
	const common = new Uint32Array(width * (endA - start + 1));
	const cell = (i: number, j: number): number => (i - start) * width + j - start;
	for (let i = endA - 1; i >= start; i--) {
		yield* work(width / 64);
		for (let j = endB - 1; j >= start; j--)
			common[cell(i, j)] =
				a[i] === b[j] ? common[cell(i + 1, j + 1)]! + 1 : Math.max(common[cell(i + 1, j)]!, common[cell(i, j + 1)]!);
	}
	const changes: Change[] = [];
	for (let i = start, j = start; i < endA || j < endB;) {
		if (i < endA && j < endB && a[i] === b[j]) {
			[i, j] = [i + 1, j + 1];
			continue;
		}
		if (changes.at(-1)?.from[1] !== i || changes.at(-1)?.to[1] !== j) changes.push({ from: [i, i], to: [j, j] });
		const { from, to } = changes.at(-1)!;
		if (j === endB || (i < endA && common[cell(i + 1, j)]! >= common[cell(i, j + 1)]!)) from[1] = ++i;
		else to[1] = ++j;
	}
	return changes;
}
