import { byteLength } from '../sim/utf8.ts';

/** Truncates text to at most `count` UTF-8 bytes, without splitting a character. */
export function takeBytes(text: string, count: number): string {
	const start = text.slice(0, count);
	if (!/[^\0-\x7f]/.test(start)) return start;
	let bytes = 0;
	let end = 0;
	for (const character of text) {
		bytes += byteLength(character);
		if (bytes > count) break;
		end += character.length;
	}
	return text.slice(0, end);
}
