import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';

export const isUtf16 = (bytes: Uint8Array): boolean => getBOMEncoding(bytes)?.startsWith('utf-16') ?? false;

/** Encodes a file's new text like its original bytes: as UTF-8, or as UTF-16 in the same byte order. */
export function inEncodingOf(original: Uint8Array, text: string): Buffer {
	const bytes = Buffer.from(text, isUtf16(original) ? 'utf16le' : 'utf8');
	return getBOMEncoding(original) === 'utf-16be' ? bytes.swap16() : bytes;
}
