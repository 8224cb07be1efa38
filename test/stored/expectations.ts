// The notation that all sections of an expected.yaml share.
import { expect } from 'vitest';

/** Parts of a text. A part between slashes is a regular expression. */
export interface Texts {
	shows?: string[];
	hides?: string[];
}

const patternOf = (text: string): string | RegExp => (/^\/.+\/$/.test(text) ? new RegExp(text.slice(1, -1)) : text);

/** Fails on the keys that a check has left over, because a mistyped key would otherwise check nothing. */
export function expectNoOtherKeys(rest: object): void {
	expect(Object.keys(rest), 'unknown keys in expected.yaml').toEqual([]);
}

export function expectTexts(text: string, { shows = [], hides = [], ...rest }: Texts): void {
	expectNoOtherKeys(rest);
	for (const part of shows) expect(text).toMatch(patternOf(part));
	for (const part of hides) expect(text).not.toMatch(patternOf(part));
}

/** Prepares a value for `toMatchObject`, by turning its strings between slashes into matchers. */
export function withPatterns<T>(value: T): T {
	if (typeof value === 'string')
		return (patternOf(value) === value ? value : expect.stringMatching(patternOf(value))) as T;
	if (Array.isArray(value)) return value.map(withPatterns) as T;
	if (typeof value !== 'object' || value === null) return value;
	return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, withPatterns(part)])) as T;
}
