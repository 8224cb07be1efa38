import { SqlError } from './error.ts';

export type Dialect = 'postgres' | 'mysql';

export interface Token {
	kind: 'word' | 'name' | 'string' | 'number' | 'symbol' | 'end';
	/** Without quotes; a word in lower case. */
	text: string;
	/** Where it begins and ends in the whole text. */
	at: number;
	end: number;
}

const SPACE = /(?:\s|--[^\n]*|\/\*[\s\S]*?\*\/)+/y;
const SYMBOL = /<>|!=|<=|>=|\|\||::|[^\s]/y;
const NUMBER = /\d+(?:\.\d+)?/y;
const WORD = /[\p{L}_][\p{L}\p{N}_$]*/uy;

/** Cuts statements into words. @throws SqlError for a string that doesn't end */
export function tokensOf(text: string, dialect: Dialect): Token[] {
	const tokens: Token[] = [];
	const match = (pattern: RegExp): string | undefined => {
		pattern.lastIndex = at;
		return pattern.exec(text)?.[0];
	};
	let at = 0;
	for (;;) {
		at += match(SPACE)?.length ?? 0;
		if (at >= text.length) break;
		const quote = text[at]!;
		if (quote === "'" || quote === '"' || (quote === '`' && dialect === 'mysql')) {
			const { value, end } = unquoted(text, at, dialect);
			const isName = quote === '`' || (quote === '"' && dialect === 'postgres');
			tokens.push({ kind: isName ? 'name' : 'string', text: value, at, end });
			at = end;
			continue;
		}
		const word = match(WORD);
		const found = word ?? match(NUMBER) ?? match(SYMBOL)!;
		const kind = word !== undefined ? 'word' : /^\d/.test(found) ? 'number' : 'symbol';
		tokens.push({ kind, text: word === undefined ? found : foldCase(word, dialect), at, end: at + found.length });
		at += found.length;
	}
	tokens.push({ kind: 'end', text: '', at: text.length, end: text.length });
	return tokens;
}

/** PostgreSQL folds names to lower case. */
function foldCase(word: string, dialect: Dialect): string {
	return dialect === 'postgres' ? word.toLowerCase() : word;
}

/** A text as a value in a statement. */
export function quoted(text: string, dialect: Dialect): string {
	return `'${(dialect === 'mysql' ? text.replaceAll('\\', '\\\\') : text).replaceAll("'", "''")}'`;
}

function unquoted(text: string, from: number, dialect: Dialect): { value: string; end: number } {
	const quote = text[from]!;
	let value = '';
	for (let at = from + 1; at < text.length; at++) {
		if (text[at] === '\\' && dialect === 'mysql' && quote !== '`') {
			const next = text[++at] ?? '';
			value += { n: '\n', t: '\t', r: '\r', 0: '\0' }[next] ?? next;
		} else if (text[at] !== quote) value += text[at];
		else if (text[at + 1] === quote) value += text[at++];
		else return { value, end: at + 1 };
	}
	throw new SqlError({ kind: 'open string', text: text.slice(from) }, from);
}

/** Cuts at semicolons outside of quotes and comments; a part keeps its semicolon. `rest` has none yet. */
export function splitStatements(text: string, dialect: Dialect): { statements: string[]; rest: string } {
	const statements: string[] = [];
	let from = 0;
	const pattern =
		dialect === 'mysql'
			? /'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"|`[^`]*`|--[^\n]*|\/\*[\s\S]*?\*\/|;|\\G|./gsu
			: /'[^']*'|"[^"]*"|--[^\n]*|\/\*[\s\S]*?\*\/|;|./gsu;
	for (const part of text.matchAll(pattern)) {
		// A quote that stands alone isn't closed yet.
		if (/^['"`]$/.test(part[0])) break;
		if (part[0] !== ';' && part[0] !== '\\G') continue;
		const end = part.index + part[0].length;
		statements.push(text.slice(from, end).trim());
		from = end;
	}
	return { statements, rest: text.slice(from) };
}
