import { nest } from '../../sim/limits/limits.ts';
import type { Value } from './value.ts';

/** The syntax tree of the supported JavaScript subset: literals, identifiers, member access and calls. */
export type Expression =
	| { kind: 'value'; value: Value }
	| { kind: 'name'; name: string }
	| { kind: 'member'; of: Expression; name: string }
	| { kind: 'call'; of: Expression; args: Expression[] }
	| { kind: 'array'; items: Expression[] }
	| { kind: 'object'; fields: [string, Expression][] };

/** Thrown when a script uses JavaScript syntax that the parser doesn't support. */
export class UnsupportedSyntaxError extends Error {
	override name = 'UnsupportedSyntaxError';
}

const TOKEN =
	/\s*(?:\/\/[^\n]*|("(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|`[^`$]*`)|(-?\d+(?:\.\d+)?)|([A-Za-z_$][\w$]*)|(.))/y;

interface Token {
	kind: 'string' | 'number' | 'name' | 'symbol' | 'end';
	text: string;
	/** True if a line break precedes the token. */
	isOnNewLine: boolean;
}

/**
 * Parses statements separated by semicolons or line breaks.
 * @throws UnsupportedSyntaxError
 */
export function parseScript(text: string): Expression[] {
	const tokens = tokenize(text);
	const statements: Expression[] = [];
	let i = 0;
	const take = (symbol: string): boolean => {
		const isNext = tokens[i]!.kind === 'symbol' && tokens[i]!.text === symbol;
		if (isNext) i++;
		return isNext;
	};
	const expect = (symbol: string): void => {
		if (!take(symbol)) throw new UnsupportedSyntaxError(text);
	};
	const list = (end: string): Expression[] => {
		const items: Expression[] = [];
		while (!take(end)) {
			items.push(expression());
			if (take(end)) break;
			expect(',');
		}
		return items;
	};
	const object = (): Expression => {
		const fields: [string, Expression][] = [];
		while (!take('}')) {
			const key = tokens[i++]!;
			if (key.kind === 'symbol' || key.kind === 'end') throw new UnsupportedSyntaxError(text);
			expect(':');
			fields.push([key.text, expression()]);
			if (take('}')) break;
			expect(',');
		}
		return { kind: 'object', fields };
	};
	const primary = (): Expression => {
		if (take('{')) return object();
		if (take('[')) return { kind: 'array', items: list(']') };
		const { kind, text: word } = tokens[i++]!;
		if (kind === 'string') return { kind: 'value', value: word };
		if (kind === 'number') return { kind: 'value', value: Number(word) };
		if (kind !== 'name' || /^(new|function|var|let|const|for|if|while|try|throw|return|async|await|typeof)$/.test(word))
			throw new UnsupportedSyntaxError(text);
		const constant = { true: true, false: false, null: null }[word];
		return constant === undefined ? { kind: 'name', name: word } : { kind: 'value', value: constant };
	};
	const expression = (): Expression => {
		let left = nest(primary);
		for (;;) {
			if (take('.')) {
				const { kind, text: name } = tokens[i++]!;
				if (kind !== 'name') throw new UnsupportedSyntaxError(text);
				left = { kind: 'member', of: left, name };
			} else if (take('(')) left = { kind: 'call', of: left, args: nest(() => list(')')) };
			else if (tokens[i + 1]?.kind === 'string' && take('[')) {
				left = { kind: 'member', of: left, name: tokens[i++]!.text };
				expect(']');
			} else return left;
		}
	};
	while (tokens[i]!.kind !== 'end') {
		if (take(';')) continue;
		statements.push(expression());
		if (tokens[i]!.kind !== 'end' && !tokens[i]!.isOnNewLine) expect(';');
	}
	return statements;
}

function tokenize(text: string): Token[] {
	const tokens: Token[] = [];
	TOKEN.lastIndex = 0;
	for (let at = 0; at < text.trimEnd().length; at = TOKEN.lastIndex) {
		const match = TOKEN.exec(text);
		if (!match) throw new UnsupportedSyntaxError(text);
		const [all, string, number, name, symbol] = match;
		const isOnNewLine = /^\s*\n/.test(all);
		if (string !== undefined) {
			const value = string.slice(1, -1).replace(/\\(.)/g, (_, c: string) => ({ n: '\n', t: '\t', r: '\r' })[c] ?? c);
			tokens.push({ kind: 'string', text: value, isOnNewLine });
		} else if (number !== undefined) tokens.push({ kind: 'number', text: number, isOnNewLine });
		else if (name !== undefined) tokens.push({ kind: 'name', text: name, isOnNewLine });
		else if (symbol !== undefined) tokens.push({ kind: 'symbol', text: symbol, isOnNewLine });
	}
	return [...tokens, { kind: 'end', text: '', isOnNewLine: true }];
}
