import { upperByteOf } from '../core/formats/file-text.ts';

/** Encodes a file's new text like its original bytes: as UTF-8, or as UTF-16 in the same byte order. */
export function inEncodingOf(original: Uint8Array, text: string): Buffer {
	const upper = upperByteOf(original);
	const bytes = Buffer.from(text, upper === undefined ? 'utf8' : 'utf16le');
	return upper === 0 ? bytes.swap16() : bytes;
}
