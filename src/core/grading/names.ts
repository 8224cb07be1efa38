// Compares the names that learners type with those on a platform or a roster. A name is a hint, and never proves who somebody is.
import { plainName } from './assignment.ts';

/** What people write on a keyboard without these letters. Unicode doesn't count them as accents. */
const LETTERS: Readonly<Record<string, string>> = { ß: 'ss', ø: 'o', æ: 'ae', œ: 'oe', ł: 'l', đ: 'd', ı: 'i' };
const MOST_LETTERS = 200;

/** Without case and accents. Each Chinese character is a word. */
export function wordsOf(name: string): string[] {
	const bare = plainName(name.slice(0, MOST_LETTERS))
		.normalize('NFD')
		.replace(/[\p{M}'’]/gu, '')
		.replace(/./gu, (letter) => LETTERS[letter] ?? letter);
	return bare.match(/\p{sc=Han}|[^\p{sc=Han}\P{L}]+|\d+/gu) ?? [];
}

/** Whether they have the same words, in any order. Canvas runs them together: limaana. */
export function isSameName(one: string, other: string): boolean {
	const [fewer, more] = byLength(one, other);
	const rest = more
		.toSorted((a, b) => b.length - a.length)
		.reduce((text, word) => (text.includes(word) ? text.replace(word, ' ') : '?'), fewer.join(' '));
	return plainName(one) === plainName(other) || (fewer.length > 0 && rest.trim() === '');
}

/** Platforms also have more or fewer given names. */
export function isSamePerson(one: string, other: string): boolean {
	const [fewer, more] = byLength(one, other);
	return isSameName(one, other) || (fewer.length > 0 && fewer.every((word) => more.includes(word)));
}

/** `related`: Mike Chen and Michael Chen. `unknown`: 王伟, 王偉 and Wang Wei can all be one person. */
export type Likeness = 'same' | 'related' | 'unrelated' | 'unknown';

export function likenessOf(typed: string, listed: string): Likeness {
	if (isSamePerson(typed, listed)) return 'same';
	// Müller is also written Mueller.
	const [own = [], other = []] = [typed, listed].map((name) =>
		wordsOf(name).map((word) => word.replace(/(?<=[aou])e/g, ''))
	);
	if (![own, other].every((words) => /^[a-z]+$/.test(words.join('')))) return 'unknown';
	return own.some((word) => word.length > 1 && other.join(' ').includes(word)) ? 'related' : 'unrelated';
}

function byLength(one: string, other: string): [string[], string[]] {
	const [a, b] = [wordsOf(one), wordsOf(other)];
	return a.length <= b.length ? [a, b] : [b, a];
}
