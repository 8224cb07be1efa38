/**
 * The forms of a sentence in the explanation line, from longest to shortest: whether it keeps the part after its main
 * clause, and the number of words in each part. The first form that fits is used.
 */
export const SENTENCE_FORMS = [
	{ hasRest: true, words: Infinity },
	{ hasRest: true, words: 12 },
	{ hasRest: true, words: 9 },
	{ hasRest: false, words: Infinity },
	{ hasRest: false, words: 12 },
	{ hasRest: false, words: 7 },
	{ hasRest: false, words: 4 }
] as const;

/**
 * Moves a reason out of a sentence's main clause, so that a narrow line drops the reason before it cuts the clause.
 * @param because the words that introduce a reason
 */
export function reasonApart([main, rest]: readonly [string, string], because: string): [main: string, rest: string] {
	const at = main.indexOf(because.trimEnd());
	return at > 0 ? [main.slice(0, at), main.slice(at) + rest] : [main, rest];
}

/** Number of trailing words that are never removed. They usually name the machine, as in "on mgr1". */
const LAST_WORDS = 2;
/** Words longer than this are assumed to be tokens or digests, and are replaced with an ellipsis. */
const LONGEST_WORD = 40;

/**
 * Shortens a sentence by replacing words in the middle with an ellipsis. Only whole words are removed, so names are
 * never cut.
 */
export function shortened(text: string, maxWords: number): string {
	if (maxWords === Infinity) return text;
	const words = text.split(' ').map((word) => (word.length > LONGEST_WORD && /^[!-~]+$/.test(word) ? '…' : word));
	if (words.length <= maxWords + 1) return words.join(' ');
	return [...words.slice(0, maxWords - LAST_WORDS), '…', ...words.slice(-LAST_WORDS)].join(' ');
}
