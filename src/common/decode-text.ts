// Decodes people's files by the Encoding Standard: as UTF-8, unless a byte order mark or the user names another encoding.
import { getBOMEncoding, legacyHookDecode } from '@exodus/bytes/encoding-lite.js';
import { LessonError } from '../core/lesson/lesson-error.ts';

const LINE_END = /(?<!\r)\r+\n|\r/g;

/** Thrown for a file that isn't text in the expected encoding. */
export class EncodingError extends Error {
	override name = 'EncodingError';
	readonly line: number;
	/** True if the file has a NUL character, which text files don't. */
	readonly isBinary: boolean;

	/** @param text the file's text, with U+FFFD for each invalid byte */
	constructor(text: string) {
		const isBinary = text.includes('\0');
		super(
			isBinary
				? "this isn't a text file, or it's UTF-16 without a byte order mark. Save the file as UTF-8."
				: "this line contains characters that aren't UTF-8. Save the file as UTF-8."
		);
		this.isBinary = isBinary;
		this.line = text
			.replace(LINE_END, '\n')
			.split(/[\0\ufffd]/, 1)[0]!
			.split('\n').length;
	}
}

interface DecodeOptions {
	/** The encoding of a file without a byte order mark. */
	encoding?: string | undefined;
	/** Ignores what an interrupted write leaves at the end: half a character, or zeros. */
	mayBeCut?: boolean;
}

/**
 * Decodes a text file, preserving its byte order mark and line endings.
 * @throws EncodingError
 */
export function decodeVerbatim(
	bytes: Uint8Array,
	{ encoding = 'utf-8', mayBeCut = false }: DecodeOptions = {}
): string {
	const decoder = new TextDecoder(getBOMEncoding(bytes) ?? encoding, { fatal: true, ignoreBOM: true });
	let text: string;
	try {
		text = decoder.decode(bytes, { stream: mayBeCut });
	} catch {
		throw new EncodingError(legacyHookDecode(bytes));
	}
	if (mayBeCut) text = text.replace(/(?<!\0)\0+$/, '');
	if (text.includes('\0')) throw new EncodingError(text);
	return text;
}

/**
 * Decodes a text file, without its byte order mark, and with \n as its line ending.
 * @throws EncodingError
 */
export const decodeTextFile = (bytes: Uint8Array, options?: DecodeOptions): string =>
	decodeVerbatim(bytes, options)
		.replace(/^\ufeff/, '')
		.replace(LINE_END, '\n');

/**
 * Decodes one of a lesson's files.
 * @param shown the file's path in error messages
 * @throws LessonError
 */
export function decodeLessonFile(bytes: Uint8Array, shown: string): string {
	try {
		return decodeTextFile(bytes);
	} catch (error) {
		throw error instanceof EncodingError ? new LessonError(shown, error.line, error.message) : error;
	}
}
