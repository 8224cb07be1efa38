import type { HereDoc, Word } from 'unbash';

const DELIMITER = /^(\w+|'\w+'|"\w+")$/;

/**
 * What the parser makes of a here-document that ends the source and has nothing to expand; undefined for any other.
 * @param pos where its `<<` is, in the first line
 */
export function plainHereDocument(source: string, pos: number, word: Word): HereDoc | undefined {
	const start = source.indexOf('\n') + 1 || source.length;
	if (!DELIMITER.test(word.text) || word.end > start || /\\\n?$/.test(source.slice(-2))) return undefined;
	const { text, value, end } = word;
	const quoted = text !== value;
	const closing = new RegExp(`\\n${value}(\\n|$)`).exec(source);
	if (closing && closing.index + closing[0].length < source.length) return undefined;
	const bodyEnd = closing ? closing.index + 1 : source.length;
	const body = source.slice(start, bodyEnd);
	if (!quoted && /[$`\\]/.test(body)) return undefined;
	return {
		type: 'HereDoc',
		pos,
		end,
		operator: '<<',
		descriptor: undefined,
		delimiter: { type: 'HereDocDelimiter', pos: word.pos, end, text, value, quoted },
		body: { type: 'HereDocBody', pos: start, end: bodyEnd, text: body, parts: undefined },
		closing: closing ? { pos: bodyEnd, end: bodyEnd + value.length } : undefined
	};
}
