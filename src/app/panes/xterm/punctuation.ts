/**
 * Signs that come along when a command is pasted from an article, or typed with an input method: quotes and dashes that a word processor has made
 * beautiful, Chinese and full-width punctuation, blanks that are none. To a shell they are letters.
 */
const SIGNS: Readonly<Record<string, string>> = {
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
/** Blanks that a shell does not take for one: no-break, full-width, and the typographer's. */
const BLANKS = /^[\u00a0\u2000-\u200a\u202f\u205f\u3000]$/u;
/** Full-width and small forms of ASCII, and the full-width blank. */
const FULL_WIDTH = /^[\u3000\ufe50-\ufe6b\uff01-\uff5e]$/u;
const CHINESE = /[\u3000-\u303f\ufe50-\ufe6b\uff00-\uffef]|——/u;
/** Signs without any width. */
const NOTHING = /^[\u200b-\u200d\u2060\ufeff]$/u;

interface Trap {
	/** What was entered; 'blank' and 'nothing' for what cannot be seen. */
	sign: string;
	/** What the shell wants in its place. */
	wants: string;
}

/** Each kind of trap in a text once, in order. */
export function findTraps(text: string): Trap[] {
	const traps = new Map<string, Trap>();
	for (const { sign, wants } of scan(text)) {
		if (wants === undefined) continue;
		const shown = BLANKS.test(sign) ? 'blank' : NOTHING.test(sign) ? 'nothing' : sign;
		traps.set(`${shown} ${wants}`, { sign: shown, wants });
	}
	return [...traps.values()];
}

/** What a learner is told: whether the signs are Chinese, which they are, and which the shell needs. Blanks and letters go without saying. */
export function explainTraps(text: string): { chinese: boolean; found: string[]; needs: string[] } {
	const traps = scan(text).flatMap(({ sign, wants }) => (wants === undefined ? [] : [{ sign, wants }]));
	const signs = traps.filter(({ wants }) => /^[^\p{L}\d\s]+$/u.test(wants));
	return {
		chinese: (signs.length > 0 ? signs : traps).some(({ sign }) => CHINESE.test(sign)),
		found: [...new Set(signs.map(({ sign }) => sign))],
		needs: [...new Set(signs.map(({ wants }) => wants))]
	};
}

/** The text as the shell wants it. */
export function plainPunctuation(text: string): string {
	return scan(text)
		.map(({ sign, wants }) => wants ?? sign)
		.join('');
}

/** Only quotes and dashes, which phones make beautiful without being asked. */
export function plainQuotes(text: string): string {
	return scan(text)
		.map(({ sign, wants }) => (/^[‘’“”–—]+$/u.test(sign) ? (wants ?? sign) : sign))
		.join('');
}

/**
 * The text in pieces; `wants` where a piece is a trap. What stands in plain quotes is meant as it is, except for full-width forms
 * among English words, as in 'node.role＝＝manager'.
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
	const known = SIGNS[sign];
	if (known !== undefined) return known;
	if (BLANKS.test(sign)) return ' ';
	if (NOTHING.test(sign)) return '';
	const plain = FULL_WIDTH.test(sign) ? sign.normalize('NFKC') : sign;
	return plain === sign ? undefined : (plainOf(plain) ?? plain);
}

/** At the start of a word one long dash was two short ones, but for options of a single letter; elsewhere it is a hyphen. */
function plainDash(dashes: string, before: string, after: string): string {
	if (!/(^|[\s\u00a0\u3000])$/u.test(before)) return '-';
	return dashes === '–' && /^\w([\s=\u00a0\u3000]|$)/u.test(after) ? '-' : '--';
}
