/** Created lazily, because constructing the first Intl.Segmenter takes 20 ms. */
let segmenter: Intl.Segmenter | undefined;

/** Number of code units to segment at a time. Intl.Segmenter takes quadratic time on long strings. */
const CHUNK_LENGTH = 256;

/** Splits text into grapheme clusters (user-perceived characters), such as a letter with its accent. */
export function graphemes(text: string): string[] {
	// Fast path for ASCII.
	if (/^[^\x80-\uffff]*$/.test(text) && !text.includes('\r\n')) return [...text];
	segmenter ??= new Intl.Segmenter('en', { granularity: 'grapheme' });
	const all: string[] = [];
	for (let at = 0; at < text.length;) {
		const end = at + CHUNK_LENGTH + (text.codePointAt(at + CHUNK_LENGTH - 1)! > 0xffff ? 1 : 0);
		const parts = Array.from(segmenter.segment(text.slice(at, end)), (part) => part.segment);
		// The last grapheme may continue in the next chunk, so segment it again with that chunk.
		at = end - (end < text.length && parts.length > 1 ? parts.pop()!.length : 0);
		all.push(...parts);
	}
	return all;
}

/**
 * Ranges of code points that are two cells wide: East Asian Wide, Fullwidth and emoji. Matches xterm.js's Unicode 11
 * tables.
 */
const WIDE: readonly (readonly [number, number])[] = [
	[0x1100, 0x115f],
	[0x231a, 0x231b],
	[0x2329, 0x232a],
	[0x23e9, 0x23ec],
	[0x23f0, 0x23f0],
	[0x23f3, 0x23f3],
	[0x25fd, 0x25fe],
	[0x2614, 0x2615],
	[0x2648, 0x2653],
	[0x267f, 0x267f],
	[0x2693, 0x2693],
	[0x26a1, 0x26a1],
	[0x26aa, 0x26ab],
	[0x26bd, 0x26be],
	[0x26c4, 0x26c5],
	[0x26ce, 0x26ce],
	[0x26d4, 0x26d4],
	[0x26ea, 0x26ea],
	[0x26f2, 0x26f3],
	[0x26f5, 0x26f5],
	[0x26fa, 0x26fa],
	[0x26fd, 0x26fd],
	[0x2705, 0x2705],
	[0x270a, 0x270b],
	[0x2728, 0x2728],
	[0x274c, 0x274c],
	[0x274e, 0x274e],
	[0x2753, 0x2755],
	[0x2757, 0x2757],
	[0x2795, 0x2797],
	[0x27b0, 0x27b0],
	[0x27bf, 0x27bf],
	[0x2b1b, 0x2b1c],
	[0x2b50, 0x2b50],
	[0x2b55, 0x2b55],
	[0x2e80, 0x303e],
	[0x3041, 0x33ff],
	[0x3400, 0x4dbf],
	[0x4e00, 0x9fff],
	[0xa000, 0xa4cf],
	[0xa960, 0xa97c],
	[0xac00, 0xd7a3],
	[0xf900, 0xfaff],
	[0xfe10, 0xfe19],
	[0xfe30, 0xfe6f],
	[0xff01, 0xff60],
	[0xffe0, 0xffe6],
	[0x16fe0, 0x18aff],
	[0x1b000, 0x1b2ff],
	[0x1f004, 0x1f004],
	[0x1f0cf, 0x1f0cf],
	[0x1f18e, 0x1f18e],
	[0x1f191, 0x1f19a],
	[0x1f200, 0x1f320],
	[0x1f32d, 0x1f335],
	[0x1f337, 0x1f37c],
	[0x1f37e, 0x1f393],
	[0x1f3a0, 0x1f3ca],
	[0x1f3cf, 0x1f3d3],
	[0x1f3e0, 0x1f3f0],
	[0x1f3f4, 0x1f3f4],
	[0x1f3f8, 0x1f43e],
	[0x1f440, 0x1f440],
	[0x1f442, 0x1f4fc],
	[0x1f4ff, 0x1f53d],
	[0x1f54b, 0x1f54e],
	[0x1f550, 0x1f567],
	[0x1f57a, 0x1f57a],
	[0x1f595, 0x1f596],
	[0x1f5a4, 0x1f5a4],
	[0x1f5fb, 0x1f64f],
	[0x1f680, 0x1f6c5],
	[0x1f6cc, 0x1f6cc],
	[0x1f6d0, 0x1f6d2],
	[0x1f6eb, 0x1f6ec],
	[0x1f6f4, 0x1f6f9],
	[0x1f910, 0x1f93e],
	[0x1f940, 0x1f970],
	[0x1f973, 0x1f976],
	[0x1f97a, 0x1f97a],
	[0x1f97c, 0x1f9a2],
	[0x1f9b0, 0x1f9b9],
	[0x1f9c0, 0x1f9c2],
	[0x1f9d0, 0x1f9ff],
	[0x20000, 0x2fffd],
	[0x30000, 0x3fffd]
];

/** Returns the width of `text` in terminal cells. Like xterm.js, it measures each code point separately. */
export function cellWidth(text: string): number {
	let cells = 0;
	for (const character of text) {
		const code = character.codePointAt(0)!;
		if (code < 0x300) cells += code < 0x20 || (code >= 0x7f && code < 0xa0) ? 0 : 1;
		else if (/^[\p{Mn}\p{Me}\p{Cf}]$/u.test(character)) cells += 0;
		else cells += isWide(code) ? 2 : 1;
	}
	return cells;
}

function isWide(code: number): boolean {
	let low = 0;
	let high = WIDE.length - 1;
	while (low <= high) {
		const middle = (low + high) >> 1;
		const [first, last] = WIDE[middle]!;
		if (code < first) high = middle - 1;
		else if (code > last) low = middle + 1;
		else return true;
	}
	return false;
}

/** Strips escape sequences and readline's prompt markers from text. */
export function visibleText(text: string): string {
	return text.replace(/\x1b\[[0-9;?]*[A-Za-z]|\x1b\][^\x07]*\x07|[\x01\x02]/g, '');
}

/** Converts a control character, including tab, to caret notation (^X). Other characters are unchanged. */
export function visibleEcho(character: string): string {
	const code = character.charCodeAt(0);
	if (code < 0x20) return `^${String.fromCharCode(code + 64)}`;
	return code === 0x7f ? '^?' : character;
}
