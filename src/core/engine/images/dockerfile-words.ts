import { ApiError } from '../../api/error.ts';
import { nest } from '../../sim/limits/limits.ts';
import { parseJson } from '../../formats/lenient.ts';

/** Maximum number of characters that expansion may add to a value. Matches Linux's MAX_ARG_STRLEN. */
const GROWTH_MAX = 128 * 1024;
const TOO_LONG = 'swarmlab: variables can add 128 kB to a value in a Dockerfile here, and these add more';

export type Variables = ReadonlyMap<string, string>;

/** Converts a list of 'NAME=value' strings to a map. */
export function variablesOf(env: readonly string[] | null): Map<string, string> {
	return new Map(
		(env ?? []).map((text) => {
			const name = text.split('=', 1)[0]!;
			return [name, text.slice(name.length + 1)];
		})
	);
}

/** Splits Dockerfile text at whitespace that isn't quoted or escaped. */
export function splitWords(text: string): string[] {
	return text.match(/(?:\\.|'[^']*'|"(?:\\.|[^"\\])*"|\S)+/gs) ?? [];
}

/** Parses a JSON array of strings, or returns undefined if the text isn't one. */
export function jsonList(text: string): readonly string[] | undefined {
	if (!text.startsWith('[')) return undefined;
	const parsed = parseJson(text);
	if (!Array.isArray(parsed)) return undefined;
	const items: readonly unknown[] = parsed;
	return items.every((item) => typeof item === 'string') ? items : undefined;
}

/**
 * Expands $NAME and ${NAME}. Source: buildkit frontend/dockerfile/shell/lex.go.
 * @param as 'word' removes quotes and escapes, 'document' treats quotes as plain text, and 'title' only replaces known
 * variables
 * @throws ApiError (400)
 */
export function expand(text: string, variables: Variables, as: 'word' | 'document' | 'title' = 'word'): string {
	let at = 0;
	const failed = (why: string): ApiError =>
		new ApiError('invalid', `failed to process ${JSON.stringify(text)}: ${why}`);

	function readUntil(end?: '"' | '}'): string {
		let result = '';
		while (at < text.length) {
			const character = text[at++]!;
			if (character === end) return result;
			result += partOf(character, end === '"');
			if (result.length > text.length + GROWTH_MAX) throw new ApiError('invalid', TOO_LONG);
		}
		if (end === undefined) return result;
		throw failed(
			end === '}' ? "syntax error: missing '}'" : 'unexpected end of statement while looking for matching double-quote'
		);
	}

	function partOf(character: string, isQuoted: boolean): string {
		if (character === '$') return variable();
		if (character === '\\') {
			const next = text[at++] ?? '';
			const isEscape = as === 'document' ? '$\\'.includes(next) : as === 'word' && (!isQuoted || '"$\\'.includes(next));
			return isEscape ? next : `\\${next}`;
		}
		if (as === 'document' || isQuoted || !`'"`.includes(character)) return character;
		const inside = character === '"' ? nest(() => readUntil('"')) : singleQuoted();
		return as === 'title' ? character + inside + character : inside;
	}

	function singleQuoted(): string {
		const end = text.indexOf("'", at);
		if (end < 0) throw failed('unexpected end of statement while looking for matching single-quote');
		const inside = text.slice(at, end);
		at = end + 1;
		return inside;
	}

	function variable(): string {
		const start = at - 1;
		const hasBraces = text[at] === '{';
		if (hasBraces) at++;
		const nameStart = at;
		while (/\w/.test(text[at] ?? '')) at++;
		const name = text.slice(nameStart, at);
		if (name === '' && hasBraces) throw failed('syntax error: bad substitution');
		if (name === '') return '$';
		const value = variables.get(name);
		const result = hasBraces ? modified(name, value) : (value ?? '');
		return as === 'title' && value === undefined ? text.slice(start, at) : result;
	}

	/** Parses and applies a modifier, such as the `:-word` in `${NAME:-word}`. */
	function modified(name: string, value: string | undefined): string {
		const hasColon = text[at] === ':';
		if (hasColon) at++;
		const sign = text[at++];
		if (sign === '}' && !hasColon) return value ?? '';
		if (sign === undefined) throw failed("syntax error: missing '}'");
		if ('#%/'.includes(sign)) throw new ApiError('invalid', `swarmlab does not simulate \${${name}${sign}…}`);
		if (!'-+?'.includes(sign)) throw failed(`unsupported modifier (${hasColon ? ':' : ''}${sign}) in substitution`);
		const word = nest(() => readUntil('}'));
		const isSet = value !== undefined && (!hasColon || value !== '');
		if (sign === '+') return isSet ? word : '';
		if (isSet) return value;
		if (sign === '-') return word;
		throw failed(`${name}: ${word || `is not allowed to be ${value === undefined ? 'unset' : 'empty'}`}`);
	}

	return readUntil();
}
