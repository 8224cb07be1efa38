/** Encodes a string as UTF-8. The surrogate escapes U+DC80 to U+DCFF become the raw bytes 0x80 to 0xFF. */
export function bytesOf(text: string): number[] {
	const bytes: number[] = [];
	for (let i = 0; i < text.length; i++) {
		const code = text.codePointAt(i)!;
		if (code > 0xffff) i++;
		if (code < 0x80) bytes.push(code);
		else if (code >= 0xdc80 && code <= 0xdcff) bytes.push(code - 0xdc00);
		else if (code < 0x800) bytes.push(0xc0 | (code >> 6), 0x80 | (code & 63));
		else if (code < 0x10000) bytes.push(0xe0 | (code >> 12), 0x80 | ((code >> 6) & 63), 0x80 | (code & 63));
		else bytes.push(0xf0 | (code >> 18), 0x80 | ((code >> 12) & 63), 0x80 | ((code >> 6) & 63), 0x80 | (code & 63));
	}
	return bytes;
}

/** Decodes UTF-8. Each invalid byte becomes a surrogate escape (U+DC80 to U+DCFF), so that no data is lost. */
export function textOf(bytes: ArrayLike<number>): string {
	let text = '';
	for (let i = 0; i < bytes.length;) {
		const length = lengthOf(bytes, i);
		if (length === 0) {
			text += String.fromCharCode(0xdc00 + bytes[i]!);
			i++;
			continue;
		}
		let code = length === 1 ? bytes[i]! : bytes[i]! & (0xff >> (length + 1));
		for (let at = i + 1; at < i + length; at++) code = (code << 6) | (bytes[at]! & 63);
		text += String.fromCodePoint(code);
		i += length;
	}
	return text;
}

/** Recombines runs of escaped bytes into characters, where they form valid UTF-8. */
export function joinBytes(text: string): string {
	return text.replace(/[\udc80-\udcff]{2,}/gu, (bytes) => textOf(bytesOf(bytes)));
}

/**
 * Replaces each non-ASCII character with its escaped bytes, so that the string can be cut at any byte. `joinBytes`
 * reverses this.
 */
export function splitBytes(text: string): string {
	return text.replace(/[^\0-\x7f\udc80-\udcff]/gu, (character) =>
		String.fromCharCode(...bytesOf(character).map((byte) => 0xdc00 + byte))
	);
}

/** Returns the length of the UTF-8 sequence at `at`, or 0 if it is invalid. */
function lengthOf(bytes: ArrayLike<number>, at: number): number {
	const first = bytes[at]!;
	if (first < 0x80) return 1;
	const length = first < 0xc2 ? 0 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : first < 0xf5 ? 4 : 0;
	for (let i = 1; i < length; i++) {
		const byte = bytes[at + i] ?? 0;
		// Restrict the second byte to reject overlong encodings, surrogates and values above U+10FFFF (Unicode standard,
		// section 3.9, table 3-7).
		const min = i > 1 ? 0x80 : first === 0xe0 ? 0xa0 : first === 0xf0 ? 0x90 : 0x80;
		const max = i > 1 ? 0xbf : first === 0xed ? 0x9f : first === 0xf4 ? 0x8f : 0xbf;
		if (byte < min || byte > max) return 0;
	}
	return length;
}

const BEYOND_ASCII = /[^\0-\x7f]/;

/** Returns a string's length in UTF-8 bytes. The surrogate escapes U+DC80 to U+DCFF count as one byte each. */
export function byteLength(text: string): number {
	if (!BEYOND_ASCII.test(text)) return text.length;
	let bytes = 0;
	for (let i = 0; i < text.length; i++) {
		const code = text.charCodeAt(i);
		if (code < 0x80) bytes += 1;
		else if (code < 0x800) bytes += 2;
		else if (code >= 0xd800 && code < 0xdc00 && isTrail(text.charCodeAt(i + 1))) {
			bytes += 4;
			i++;
		} else if (code >= 0xdc80 && code <= 0xdcff) bytes += 1;
		else bytes += 3;
	}
	return bytes;
}

function isTrail(code: number): boolean {
	return code >= 0xdc00 && code < 0xe000;
}
