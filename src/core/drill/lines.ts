import type { Source } from './order.ts';

export const linesOf = (text: string): string[] => text.split(/\r?\n/);

/** A finding's line counts on through all stack files. @returns which file it's in, and its line there */
export function placeOfLine(sources: readonly Source[], line: number): { source: Source; line: number } {
	const [source, ...later] = sources;
	const count = linesOf(source!.text).length;
	return line <= count || later.length === 0 ? { source: source!, line } : placeOfLine(later, line - count);
}
