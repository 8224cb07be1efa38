import type { Word, WordPart } from 'unbash';

/** Letters, quotes with nothing but letters and variables in them, a variable, or a range of numbers. */
const PART = /[\w@%+=:,./^-]+|'[^'\n]*'|"(?:[^"$`\\\n]|\$(?=[a-z_]))*"|\$[a-z_]\w*|\{\d+\.\.\d+\}/iy;
const IN_QUOTES = /\$\w+|[^$]+|^$/g;

/** What the parser makes of the word that begins at `pos`, as far as it's plain; undefined if there's none. */
export function plainWord(source: string, pos: number): Word | undefined {
	const parts: WordPart[] = [];
	let end = (PART.lastIndex = pos);
	for (let found = PART.exec(source); found; found = PART.exec(source)) {
		parts.push(partOf(found[0], end));
		end = PART.lastIndex;
	}
	if (parts.length === 0) return undefined;
	const value = parts.map(({ text }) => (/^["']/.test(text) ? text.slice(1, -1) : text)).join('');
	const isLiteral = parts.length === 1 && parts[0]!.type === 'Literal';
	return { type: 'Word', text: source.slice(pos, end), value, pos, end, parts: isLiteral ? undefined : parts };
}

function partOf(text: string, pos: number): WordPart {
	const place = { text, pos, end: pos + text.length };
	const inside = text.slice(1, -1);
	switch (text[0]) {
		case "'":
			return { type: 'SingleQuoted', ...place, value: inside };
		case '"': {
			const parts = [...inside.matchAll(IN_QUOTES)].map(({ 0: part, index }) => unquoted(part, pos + 1 + index));
			return { type: 'DoubleQuoted', ...place, parts };
		}
		case '{':
			return { type: 'BraceExpansion', ...place };
		default:
			return unquoted(text, pos);
	}
}

function unquoted(text: string, pos: number): Extract<WordPart, { type: 'Literal' | 'SimpleExpansion' }> {
	const place = { text, pos, end: pos + text.length };
	return text.startsWith('$') ? { type: 'SimpleExpansion', ...place } : { type: 'Literal', ...place, value: text };
}
