import { goQuote } from '../formats/go-quote.ts';
import { encodedForms, MIN_WORD_LENGTH } from './value-forms.ts';

const WORD = /[\p{L}\p{N}]+/gu;
/** Minimum length for masking a value inside another word or number. Shorter values would match by chance. */
const MIN_EMBEDDED_LENGTH = 4;
/**
 * A word is masked if it shares this many consecutive characters with a value. This catches values that were truncated
 * or lost their quotes.
 */
const FRAGMENT_LENGTH = 8;

export const splitWords = (text: string): string[] => text.toLowerCase().match(WORD) ?? [];

const fragmentsOf = (text: string): string[] =>
	Array.from({ length: text.length - FRAGMENT_LENGTH + 1 }, (_, i) => text.slice(i, i + FRAGMENT_LENGTH));

/**
 * Replaces secret values in a text with `${NAME}`. Also matches fragments, because shells and parsers often quote only
 * part of a value in their errors.
 */
export class Masks {
	/** Maps each complete value to the name that replaces it. `parts` does the same for fragments. */
	private readonly wholes = new Map<string, string>();
	private readonly parts = new Map<string, string>();

	/** @param open words that aren't masked on their own, even if they're part of a secret value */
	constructor(private readonly open: ReadonlySet<string>) {}

	/**
	 * Registers a value to be masked.
	 * @param words the words of the value that are also masked when they appear on their own
	 */
	add(name: string, value: string, words = splitWords(value)): void {
		for (const line of [value, ...value.split('\n')].map((text) => text.trim()))
			for (const form of [...encodedForms(line), goQuote(line).slice(1, -1)])
				if (line.length > 1 && !this.wholes.has(form)) this.wholes.set(form, name);
		for (const part of [...words, words.join(''), ...fragmentsOf(words.join(''))])
			if (part.length >= MIN_WORD_LENGTH && !this.parts.has(part)) this.parts.set(part, name);
	}

	hide(text: string): string {
		const found = [...this.wholesIn(text)];
		for (const { 0: word, index } of text.matchAll(WORD)) {
			const [lower, end] = [word.toLowerCase(), index + word.length];
			const part = [lower, ...fragmentsOf(lower)].find((one) => this.parts.has(one));
			if (part !== undefined && !this.open.has(lower)) found.push([index, end, this.parts.get(part)!]);
		}
		let [result, done, last] = ['', 0, ''];
		for (const [start, end, name] of found.sort((a, b) => a[0] - b[0] || b[1] - a[1])) {
			if (end <= done) continue;
			const between = text.slice(done, start);
			// Merge nearby fragments of the same value, and the characters between them, into one placeholder.
			if (name !== last || !/^\S{0,4}$/.test(between)) result += `${between}\${${name}}`;
			[done, last] = [end, name];
		}
		return result + text.slice(done);
	}

	private *wholesIn(text: string): Generator<[start: number, end: number, name: string]> {
		for (const [value, name] of this.wholes)
			for (let start = text.indexOf(value); start >= 0; start = text.indexOf(value, start + value.length)) {
				const end = start + value.length;
				const isInside =
					/([a-z\d]|\d\.)$/i.test(text.slice(Math.max(0, start - 2), start)) ||
					/^([a-z\d]|\.\d)/i.test(text.slice(end, end + 2));
				if (value.length >= MIN_EMBEDDED_LENGTH || !isInside) yield [start, end, name];
			}
	}
}
