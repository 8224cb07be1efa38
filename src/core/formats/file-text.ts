import { textOf } from '../sim/utf8.ts';

/** The file isn't text, or it's in an old encoding such as Windows-1252 or GBK, which we can't tell apart. */
export class EncodingError extends Error {
	override name = 'EncodingError';
	constructor(readonly line: number) {
		super("this line contains characters that aren't UTF-8. Save the file as UTF-8.");
	}
}

/**
 * Reads the text of a file that a person saved: UTF-8 or UTF-16, with or without a byte order mark. Lines end with \n,
 * whatever the editor wrote.
 * @throws EncodingError
 */
export function fileText(bytes: Uint8Array): string {
	const lines = exactText(bytes)
		.replace(/^\ufeff/, '')
		.replace(/\r+\n|\r/g, '\n');
	const broken = lines.search(/[\udc80-\udcff]/u);
	if (broken >= 0) throw new EncodingError(lines.slice(0, broken).split('\n').length);
	return lines;
}

/** With its byte order mark and its own line ends. */
export function exactText(bytes: Uint8Array): string {
	const upper = upperByteOf(bytes);
	return upper === undefined ? textOf(bytes) : fromUtf16(bytes, upper);
}

/** 0 for big-endian UTF-16, 1 for little-endian, and undefined for UTF-8. */
export const upperByteOf = (bytes: Uint8Array): 0 | 1 | undefined => ([0, 1] as const).find((at) => isUtf16(bytes, at));

/**
 * Whether the text is UTF-16, and each character has its upper byte at `upper` (0 or 1). Without a mark, the first
 * character tells: all our files begin with an ASCII character, as YAML's do (YAML 1.2, section 5.2).
 */
function isUtf16(bytes: Uint8Array, upper: 0 | 1): boolean {
	const high = bytes[upper];
	const low = bytes[1 - upper];
	return (high === 0xfe && low === 0xff) || (high === 0 && low !== 0 && low !== undefined);
}

function fromUtf16(bytes: Uint8Array, upper: 0 | 1): string {
	let text = '';
	for (let i = 0; i + 1 < bytes.length; i += 2)
		text += String.fromCharCode((bytes[i + upper]! << 8) | bytes[i + 1 - upper]!);
	return text;
}
