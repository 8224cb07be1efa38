// Tells authors where to paste a hint.
import type { Suggestion } from './outline.ts';

export type PostFormat = 'markdown' | 'html';

export const linesText = (lines: readonly (number | undefined)[]): string =>
	`line${lines.length > 1 ? 's' : ''} ${lines.map((line) => line ?? '?').join(', ')}`;

/** Says where each hint goes. A hint for several blocks is printed once. */
export function pasteLines(suggestions: readonly Suggestion[], format: PostFormat): string[] {
	return [...new Set(suggestions.map(({ paste }) => paste))].map((paste) => {
		const lines = suggestions.filter((one) => one.paste === paste).map(({ line }) => line);
		return `${format === 'html' ? 'before the code on' : 'above'} ${linesText(lines)}: ${paste}`;
	});
}
