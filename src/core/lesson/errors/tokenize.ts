// Splits messages and pasted text into words, so that case, quotes, escapes and line breaks don't matter.

/** Generic prefixes that Docker adds to many error messages. */
const PREFIXES = /error\s+response\s+from\s+daemon|rpc\s+error\s*:\s*code\s*=\s*\w+\s+desc/g;
/** Matches ANSI colour codes, JSON escapes and HTML entities. */
const ESCAPES = /\x1b\[[\d;]*m|\\+u00[\da-f]{2}|&(?:quot|#\d+|#x[\da-f]+);/g;
/**
 * Matches whitespace, or a word and any ellipsis after it. `â` counts as an ellipsis, because "…" starts with it when
 * misread as Latin-1.
 */
const WORD = /([a-z\d]+(?:_[a-z\d]+)*)(?=([^\w\n]{0,3}?(?:…|\.\.\.|â))?)|\s+/g;
/**
 * Matches the parts of a message that aren't searched: placeholders and recommended commands. A search for such a
 * command shouldn't find the error.
 */
const VARIABLE = /(<[^>]+>|"docker [^"]+")/;
/** Maximum number of whitespace-separated fields that a `<…>` placeholder can match. */
const LONGEST_GAP = 14;

export interface TextWord {
	text: string;
	/**
	 * Index of the whitespace-separated field that contains the word. A path, for example, is one field with several
	 * words.
	 */
	field: number;
	line: number;
	/** True if an ellipsis follows, so the word may be truncated. */
	isCut: boolean;
}

export interface MessageWord {
	text: string;
	/** Maximum number of fields allowed between the previous word and this word. */
	gap: number;
}

export function tokenizeText(text: string): TextWord[] {
	const plain = text
		.toLowerCase()
		.replace(ESCAPES, '')
		.replace(/\\+[nrt]/g, ' ')
		.replace(PREFIXES, ' ');
	const words: TextWord[] = [];
	let [field, line] = [0, 0];
	for (const [match, word, cut] of plain.matchAll(WORD)) {
		// Drop the plural, so that "1 node" and "3 nodes" match the same message.
		if (word) words.push({ text: word.replace(/^(node|service)s$/, '$1'), field, line, isCut: cut !== undefined });
		else field++;
		if (match.includes('\n')) line++;
	}
	return words;
}

export function tokenizeMessage(message: string): MessageWord[] {
	const words: MessageWord[] = [];
	let gap = 0;
	for (const [i, piece] of message.split(VARIABLE).entries()) {
		if (i % 2 === 1) {
			gap += /^<\w/.test(piece) ? 1 : LONGEST_GAP;
			continue;
		}
		for (const { text } of tokenizeText(piece)) {
			words.push({ text, gap });
			gap = 0;
		}
	}
	return words;
}
