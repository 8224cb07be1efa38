import { regexIfValid, type Regex } from '../../formats/regex/regex.ts';
import { SwarmError } from '../error.ts';
import type { Dialect } from '../dialect.ts';

/** A parsed `key==value` or `key!=value` expression, used in constraints, affinities and whitelists. */
export interface Expression {
	key: string;
	operator: '==' | '!=';
	value: string;
	/** True if the value is prefixed with `~`, which makes the expression a preference rather than a requirement. */
	soft: boolean;
}

const OPERATORS = ['==', '!='] as const;
const KEY: Readonly<Record<Dialect, RegExp>> = { rc1: /^[a-z_][a-z0-9\-_]+$/i, '1.2.5': /^[a-z_][a-z0-9\-_.]+$/i };
const VALUE: Readonly<Record<Dialect, RegExp>> = {
	rc1: /^[=!/]?[a-z0-9:\-_.*/()?+[\]\\^$]+$/i,
	'1.2.5': /^[=!/]?(~)?[a-z0-9:\-_\s.*/()?+[\]\\^$|]+$/i
};

/**
 * Source: scheduler/filter/expr.go (rc1 and 1.2.5).
 * @throws SwarmError
 */
export function parseExpression(text: string, dialect: Dialect): Expression {
	const operator = OPERATORS.find((candidate) => text.includes(candidate));
	if (!operator) throw new SwarmError('One of operator ==, != is expected');
	const at = text.indexOf(operator);
	const key = text.slice(0, at);
	const value = text.slice(at + operator.length);
	if (!KEY[dialect].test(key)) throw new SwarmError(`Key '${key}' is invalid`);
	if (!VALUE[dialect].test(value)) throw new SwarmError(`Value '${value}' is invalid`);
	const soft = dialect !== 'rc1' && value.startsWith('~');
	return { key: dialect === 'rc1' ? key.toLowerCase() : key, operator, value: soft ? value.slice(1) : value, soft };
}

/** True if any candidate matches the expression's value. The result is inverted for `!=`. */
export function matches(
	{ operator, value }: Pick<Expression, 'operator' | 'value'>,
	candidates: readonly string[]
): boolean {
	const pattern = patternOf(value);
	if (!pattern) return false;
	return candidates.some((candidate) => pattern.test(candidate)) === (operator === '==');
}

/**
 * Compiles `/re/` as an unanchored regular expression, and any other value as a glob. Like Swarm, it doesn't escape
 * dots in globs.
 */
function patternOf(value: string): Regex | undefined {
	const isRegExp = value.length > 1 && value.startsWith('/') && value.endsWith('/');
	const source = isRegExp ? value.slice(1, -1) : `^${value.replaceAll('*', '.*')}$`;
	const flags = /^\(\?([is]+)\)/.exec(source);
	return regexIfValid(flags ? source.slice(flags[0].length) : source, flags?.[1] ?? '');
}

export function formatExpression({ key, operator, value }: Expression): string {
	return `${key}${operator}${value}`;
}
