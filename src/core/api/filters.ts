import type { Era } from '../era/era.ts';
import { ApiError } from './error.ts';
import type { Filters } from './wire/filters.ts';

/**
 * Throws an ApiError if a filter key isn't in `accepted`. Sources of the message: a real Docker 20.10.24; moby 28
 * api/types/filters/errors.go.
 */
export function validateFilters(era: Era, filters: Filters, accepted: readonly string[]): void {
	const word = era.capabilities.lowerCaseErrors ? 'invalid' : 'Invalid';
	for (const key of Object.keys(filters)) {
		if (!accepted.includes(key)) throw new ApiError('invalid', `${word} filter '${key}'`);
	}
}

/**
 * Returns the value of a boolean filter, or undefined if it isn't set. Sources: moby v20.10.24
 * daemon/images/image_prune.go; v28.2.2 api/types/filters/parse.go, GetBoolOrDefault.
 * @param isStrict true to accept only 'true' and 'false', not '1' and '0'
 * @throws ApiError (400)
 */
export function booleanFilter(era: Era, filters: Filters, key: string, isStrict = false): boolean | undefined {
	const given = filters[key] ?? [];
	if (given.length === 0) return undefined;
	const has = (word: string, digit: string): boolean => given.includes(word) || (!isStrict && given.includes(digit));
	const isTrue = has('true', '1');
	if (isTrue !== has('false', '0')) return isTrue;
	const word = era.capabilities.lowerCaseErrors ? 'invalid' : 'Invalid';
	throw new ApiError('invalid', `${word} filter '${key}=[${given.join(' ')}]'`);
}

/** Returns true if the filter `key` is unset, or one of its values equals `value`. */
export function matchExact(filters: Filters, key: string, value: string): boolean {
	const wanted = filters[key];
	return wanted === undefined || wanted.length === 0 || wanted.includes(value);
}

/** Returns true if the filter `key` is unset, or one of its values is a prefix of `value`. */
export function matchPrefix(filters: Filters, key: string, value: string): boolean {
	const wanted = filters[key];
	return wanted === undefined || wanted.length === 0 || wanted.some((prefix) => value.startsWith(prefix));
}

/** Returns true if `labels` matches every label filter. A filter has the form 'name' or 'name=value'. */
export function matchLabels(filters: Filters, key: string, labels: Readonly<Record<string, string>>): boolean {
	for (const wanted of filters[key] ?? []) {
		const at = wanted.indexOf('=');
		const name = at < 0 ? wanted : wanted.slice(0, at);
		const value = labels[name];
		if (value === undefined || (at >= 0 && value !== wanted.slice(at + 1))) return false;
	}
	return true;
}
