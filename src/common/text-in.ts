import { EncodingError, decodeTextFile } from '../core/formats/file-text.ts';

const WESTERN = 'windows-1252';

/** The file is a picture, a program or the like. */
export class NotTextError extends Error {
	override name = 'NotTextError';
}

/**
 * The text of a file in any usual encoding, with \n at the end of lines.
 * @param encodings what it may be in if it isn't Unicode, the most likely first
 * @throws NotTextError
 */
export function textIn(bytes: Uint8Array, encodings: readonly string[]): string {
	const text = decoded(bytes, encodings);
	// Tabs, line breaks, form feeds and the escapes of colours are the only control characters in texts.
	if (/[\0-\x06\x0e-\x19]/.test(text)) throw new NotTextError();
	return text;
}

function decoded(bytes: Uint8Array, encodings: readonly string[]): string {
	try {
		return decodeTextFile(bytes);
	} catch (error) {
		if (!(error instanceof EncodingError)) throw error;
	}
	// Any bytes can be read as Windows-1252, so trying it first would hide that a text is Chinese.
	const others = encodings.filter((encoding) => encoding !== WESTERN);
	for (const encoding of hasWideCharacters(bytes) ? [...others, 'gb18030', WESTERN] : [WESTERN])
		try {
			return new TextDecoder(encoding, { fatal: true }).decode(bytes).replace(/\r+\n|\r/g, '\n');
		} catch {
			// It's in the next one.
		}
	throw new NotTextError();
}

/** Whether most bytes beyond ASCII come in rows. In Western texts they stand alone, or as a pair inside a word: Grüße. */
function hasWideCharacters(bytes: Uint8Array): boolean {
	const marks = Array.from(bytes, (byte) => (byte > 0x7f ? '#' : /[a-z]/i.test(String.fromCharCode(byte)) ? 'a' : ' '));
	const rows = marks.join('').replaceAll('a##a', 'a# #a').match(/#+/g) ?? [];
	const alone = rows.filter((row) => row.length === 1).length;
	return rows.join('').length > 2 * alone;
}
