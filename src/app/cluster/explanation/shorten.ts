/** The forms of the explanation line, from the longest to the shortest. It takes the first one that fits. */
export const FORMS = [
	{ causes: 2, words: Infinity },
	{ causes: 2, words: 9 },
	{ causes: 1, words: Infinity },
	{ causes: 1, words: 9 },
	{ causes: 0, words: Infinity },
	{ causes: 0, words: 12 },
	{ causes: 0, words: 7 },
	{ causes: 0, words: 4 }
] as const;

/** Words at the end that always stay. They say where it happened: "on mgr1". */
const LAST_WORDS = 2;
/** A longer word is a token or a digest, and would fill the line. */
const LONGEST_WORD = 40;

/** Leaves out whole words from the middle of a long sentence, so that no name is cut. */
export function shortened(text: string, most: number): string {
	if (most === Infinity) return text;
	const words = text.split(' ').map((word) => (word.length > LONGEST_WORD && /^[!-~]+$/.test(word) ? '…' : word));
	if (words.length <= most + 1) return words.join(' ');
	return [...words.slice(0, most - LAST_WORDS), '…', ...words.slice(-LAST_WORDS)].join(' ');
}
