import { regexIfValid } from '../formats/regex/regex.ts';
import { matchExact } from './filters.ts';
import type { Filters } from './wire/filters.ts';

/**
 * Returns true if the filter `key` is unset, or one of its values equals `value` or matches it as a regular expression.
 * Source: moby api/types/filters/parse.go, Match.
 */
export function matchPattern(filters: Filters, key: string, value: string): boolean {
	return matchExact(filters, key, value) || filters[key]!.some((pattern) => regexIfValid(pattern)?.test(value));
}
