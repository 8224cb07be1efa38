import type { Source } from '../input.ts';

export const linesOf = (text: string): string[] => text.split(/\r?\n/);

/**
 * Converts a finding's line number, which counts through all stack files in order, to a file and a line in that file.
 */
export function placeOfLine(sources: readonly Source[], line: number): { source: Source; line: number } {
	const [source, ...later] = sources;
	const count = linesOf(source!.text).length;
	return line <= count || later.length === 0 ? { source: source!, line } : placeOfLine(later, line - count);
}
