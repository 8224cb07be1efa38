import { SqlError } from './error.ts';

export type Dialect = 'postgres' | 'mysql';

export interface Token {
	kind: 'word' | 'name' | 'string' | 'number' | 'symbol' | 'end';
	/** The token's text, without quotes. For PostgreSQL, unquoted words are lower-cased. */
	text: string;
	/** The token's start offset in the SQL text. */
	at: number;
	end: number;
}

const SPACE = /(?:\s|--[^\n]*|\/\*[\s\S]*?\*\/)+/y;
const SYMBOL = /<>|!=|<=|>=|\|\||::|[^\s]/y;
const NUMBER = /\d+(?:\.\d+)?/y;
const WORD = /[\p{L}_][\p{L}\p{N}_$]*/uy;

/**
 * Splits SQL text into tokens.
 * @throws SqlError for an unterminated string
 */
export function tokenize(text: string, dialect: Dialect): Token[] {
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
			const { value, end } = readQuoted(text, at, dialect);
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

/** Quotes `text` as an SQL string literal. */
export function quoted(text: string, dialect: Dialect): string {
	return `'${(dialect === 'mysql' ? text.replaceAll('\\', '\\\\') : text).replaceAll("'", "''")}'`;
}

function readQuoted(text: string, from: number, dialect: Dialect): { value: string; end: number } {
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

/**
 * Splits SQL text after each semicolon that isn't in quotes or a comment. `rest` is the unterminated text at the end.
 */
export function splitStatements(text: string, dialect: Dialect): { statements: string[]; rest: string } {
	const statements: string[] = [];
	let from = 0;
	const pattern =
		dialect === 'mysql'
			? /'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"|`[^`]*`|--[^\n]*|\/\*[\s\S]*?\*\/|;|\\G|./gsu
			: /'[^']*'|"[^"]*"|--[^\n]*|\/\*[\s\S]*?\*\/|;|./gsu;
	for (const part of text.matchAll(pattern)) {
		// A lone quote starts an unterminated string, so the statement is incomplete.
		if (/^['"`]$/.test(part[0])) break;
		if (part[0] !== ';' && part[0] !== '\\G') continue;
		const end = part.index + part[0].length;
		statements.push(text.slice(from, end).trim());
		from = end;
	}
	return { statements, rest: text.slice(from) };
}
