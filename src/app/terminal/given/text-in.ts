import { EncodingError, fileText } from '../../../core/sim/file-text.ts';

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
	if (text.includes('\0')) throw new NotTextError();
	return text;
}

function decoded(bytes: Uint8Array, encodings: readonly string[]): string {
	try {
		return fileText(bytes);
	} catch (error) {
		if (!(error instanceof EncodingError)) throw error;
	}
	for (const encoding of encodings)
		try {
			return new TextDecoder(encoding, { fatal: true }).decode(bytes).replace(/\r+\n|\r/g, '\n');
		} catch {
			// It's in the next one.
		}
	throw new NotTextError();
}
