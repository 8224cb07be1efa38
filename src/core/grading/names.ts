// Compares the names that learners type with the names on a learning platform or roster. A match is only a hint, not
// proof of identity.
import { normalizeName } from './assignment.ts';

/** ASCII spellings of letters that Unicode normalization doesn't decompose. */
const LETTERS: Readonly<Record<string, string>> = { ß: 'ss', ø: 'o', æ: 'ae', œ: 'oe', ł: 'l', đ: 'd', ı: 'i' };
const MAX_NAME_LENGTH = 200;

/** Splits a name into lowercase words without accents. Each Chinese character counts as a word. */
export function splitName(name: string): string[] {
	const bare = normalizeName(name.slice(0, MAX_NAME_LENGTH))
		.normalize('NFD')
		.replace(/[\p{M}'’]/gu, '')
		.replace(/./gu, (letter) => LETTERS[letter] ?? letter);
	return bare.match(/\p{sc=Han}|[^\p{sc=Han}\P{L}]+|\d+/gu) ?? [];
}

/** Like `splitName`, but drops the "e" after a, o and u, so that Mueller matches Müller. */
export const looseWords = (name: string): string[] => splitName(name).map((word) => word.replace(/(?<=[aou])e/g, ''));

/** Normalises a student number. People leave out its separators, and spreadsheets its leading zeros. */
export const numberKey = (number: string): string =>
	normalizeName(number)
		.replace(/[\s'#./-]/g, '')
		.replace(/^0+(?=.)/, '');

/**
 * Returns true if two names have the same words, in any order. Spaces may be missing, because Canvas writes "Ana Lima"
 * as "limaana".
 */
export function isSameName(one: string, other: string): boolean {
	const [fewer, more] = byLength(one, other);
	const rest = more
		.toSorted((a, b) => b.length - a.length)
		.reduce((text, word) => (text.includes(word) ? text.replace(word, ' ') : '?'), fewer.join(' '));
	return normalizeName(one) === normalizeName(other) || (fewer.length > 0 && rest.trim() === '');
}

/** Like `isSameName`, but allows one name to have extra words, such as a middle name. */
export function isSamePerson(one: string, other: string): boolean {
	const [fewer, more] = byLength(one, other);
	return isSameName(one, other) || (fewer.length > 0 && fewer.every((word) => more.includes(word)));
}

/**
 * How similar two names are. Mike Chen and Michael Chen are `related`. Non-Latin names that don't match are `unknown`,
 * because 王伟, 王偉 and Wang Wei can be the same person.
 */
export type NameSimilarity = 'same' | 'related' | 'unrelated' | 'unknown';

export function nameSimilarity(typed: string, listed: string): NameSimilarity {
	if (isSamePerson(typed, listed)) return 'same';
	const [own = [], other = []] = [typed, listed].map(looseWords);
	if (![own, other].every((words) => /^[a-z]+$/.test(words.join('')))) return 'unknown';
	return own.some((word) => word.length > 1 && other.join(' ').includes(word)) ? 'related' : 'unrelated';
}

function byLength(one: string, other: string): [string[], string[]] {
	const [a, b] = [splitName(one), splitName(other)];
	return a.length <= b.length ? [a, b] : [b, a];
}
