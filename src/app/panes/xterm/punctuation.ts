/**
 * Maps typographic and Chinese punctuation to ASCII. These characters come from pasted articles and input methods, and
 * a shell treats them as ordinary letters.
 */
const ASCII_EQUIVALENTS: Readonly<Record<string, string>> = {
	'“': '"',
	'”': '"',
	'„': '"',
	'″': '"',
	'‘': "'",
	'’': "'",
	'′': "'",
	'，': ',',
	'、': ',',
	'。': '.',
	'…': '...',
	'【': '[',
	'】': ']',
	'《': '<',
	'》': '>',
	'「': '"',
	'」': '"',
	'『': '"',
	'』': '"',
	'〈': '<',
	'〉': '>',
	'〔': '[',
	'〕': ']',
	'〜': '~',
	'｡': '.',
	'､': ',',
	'｢': '"',
	'｣': '"',
	'｟': '(',
	'｠': ')',
	'￤': '|',
	'￥': '$',
	'−': '-',
	'‐': '-',
	'‑': '-'
};
/** Unicode spaces that a shell doesn't treat as whitespace. */
const UNICODE_SPACE = /^[\u00a0\u2000-\u200a\u202f\u205f\u3000]$/u;
/** Full-width and small variants of ASCII characters, and the full-width space. */
const FULL_WIDTH = /^[\u3000\ufe50-\ufe6b\uff01-\uff5e]$/u;
const CHINESE = /[\u3000-\u303f\ufe50-\ufe6b\uff00-\uffef]|——/u;
const ZERO_WIDTH = /^[\u200b-\u200d\u2060\ufeff]$/u;

interface BadPunctuation {
	/** The character that was entered, or 'blank' for a Unicode space, or 'nothing' for a zero-width character. */
	sign: string;
	/** The ASCII replacement. */
	wants: string;
}

/** Returns the distinct lookalike characters in a text, in order of appearance. */
export function findBadPunctuation(text: string): BadPunctuation[] {
	const traps = new Map<string, BadPunctuation>();
	for (const { sign, wants } of scan(text)) {
		if (wants === undefined) continue;
		const shown = UNICODE_SPACE.test(sign) ? 'blank' : ZERO_WIDTH.test(sign) ? 'nothing' : sign;
		traps.set(`${shown} ${wants}`, { sign: shown, wants });
	}
	return [...traps.values()];
}

/**
 * Returns the data for the punctuation warning: the lookalike characters, their replacements, and whether they're
 * Chinese. Spaces, letters and digits aren't listed.
 */
export function describeBadPunctuation(text: string): { chinese: boolean; found: string[]; needs: string[] } {
	const traps = scan(text).flatMap(({ sign, wants }) => (wants === undefined ? [] : [{ sign, wants }]));
	const signs = traps.filter(({ wants }) => /^[^\p{L}\d\s]+$/u.test(wants));
	return {
		chinese: (signs.length > 0 ? signs : traps).some(({ sign }) => CHINESE.test(sign)),
		found: [...new Set(signs.map(({ sign }) => sign))],
		needs: [...new Set(signs.map(({ wants }) => wants))]
	};
}

/** Replaces lookalike characters with their ASCII equivalents. */
export function plainPunctuation(text: string): string {
	return scan(text)
		.map(({ sign, wants }) => wants ?? sign)
		.join('');
}

/** Replaces only smart quotes and dashes, which phone keyboards insert automatically. */
export function plainQuotes(text: string): string {
	return scan(text)
		.map(({ sign, wants }) => (/^[‘’“”–—]+$/u.test(sign) ? (wants ?? sign) : sign))
		.join('');
}

/**
 * Splits text into characters, and sets `wants` to the replacement for each lookalike. Quoted text is left alone,
 * except for full-width characters in English text, as in 'node.role＝＝manager'.
 */
function scan(text: string): { sign: string; wants?: string }[] {
	const pieces: { sign: string; wants?: string }[] = [];
	let quote = '';
	let isEnglish = false;
	for (let at = 0; at < text.length;) {
		const rest = text.slice(at);
		const dashes = /^[–—]+/u.exec(rest)?.[0];
		const sign = dashes ?? String.fromCodePoint(rest.codePointAt(0)!);
		const wants =
			dashes === undefined ? plainOf(sign) : plainDash(dashes, text.slice(0, at), rest.slice(dashes.length));
		at += sign.length;
		if (quote === '') {
			if (sign === '"' || sign === "'") {
				quote = sign;
				const [quoted = ''] = text.slice(at).split(quote, 1);
				isEnglish = /[a-z]/i.test(quoted) && !/[\u3040-\u9fff\uac00-\ud7a3]/u.test(quoted);
			}
			pieces.push(wants === undefined ? { sign } : { sign, wants });
		} else {
			if (sign === quote) quote = '';
			pieces.push(isEnglish && wants !== undefined && FULL_WIDTH.test(sign) ? { sign, wants } : { sign });
		}
	}
	return pieces;
}

function plainOf(sign: string): string | undefined {
	const known = ASCII_EQUIVALENTS[sign];
	if (known !== undefined) return known;
	if (UNICODE_SPACE.test(sign)) return ' ';
	if (ZERO_WIDTH.test(sign)) return '';
	const plain = FULL_WIDTH.test(sign) ? sign.normalize('NFKC') : sign;
	return plain === sign ? undefined : (plainOf(plain) ?? plain);
}

/**
 * Converts a typographic dash to `--` at the start of a word, and to `-` elsewhere. An en dash before a single-letter
 * option also becomes `-`.
 */
function plainDash(dashes: string, before: string, after: string): string {
	if (!/(^|[\s\u00a0\u3000])$/u.test(before)) return '-';
	return dashes === '–' && /^\w([\s=\u00a0\u3000]|$)/u.test(after) ? '-' : '--';
}
