// What the terminal's note says about a command that was pasted or typed with an input method, and how it's repaired.
import { repairsOf, type Repair } from './command-repairs.ts';

const CHINESE = /[\u3000-\u303f\ufe50-\ufe6b\uff00-\uffef]|——/u;

/** Returns the first prompt that was copied along with the commands, if any. */
export const copiedPrompt = (text: string): string | undefined =>
	repairsOf(text)
		.find(({ isPrompt }) => isPrompt)
		?.found.trim();

/**
 * Returns the data for the punctuation warning: the lookalike characters, their replacements, and whether they're
 * Chinese. Spaces, letters and digits aren't listed. Returns undefined if the text has no lookalikes.
 */
export function describeBadPunctuation(
	text: string
): { chinese: boolean; found: string[]; needs: string[] } | undefined {
	const traps = repairsOf(text).filter(({ isPrompt }) => !isPrompt);
	if (traps.length === 0) return undefined;
	const signs = traps.filter(({ wants }) => /^[^\p{L}\d\s]+$/u.test(wants));
	return {
		chinese: (signs.length > 0 ? signs : traps).some(({ found }) => CHINESE.test(found)),
		found: [...new Set(signs.map(({ found }) => found))],
		needs: [...new Set(signs.map(({ wants }) => wants))]
	};
}

/** Removes copied prompts, and replaces lookalike characters with their ASCII equivalents. */
export const repaired = (text: string): string => applied(text, repairsOf(text));

/** Replaces only smart quotes and dashes, which phone keyboards insert automatically. */
export function plainQuotes(text: string): string {
	return applied(
		text,
		repairsOf(text).filter(({ found }) => /^[-‘’“”–—]+$/u.test(found))
	);
}

function applied(text: string, repairs: readonly Repair[]): string {
	let result = '';
	let end = 0;
	for (const { at, found, wants } of repairs) {
		result += text.slice(end, at) + wants;
		end = at + found.length;
	}
	return result + text.slice(end);
}
