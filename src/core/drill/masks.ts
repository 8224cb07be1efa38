import { goQuote } from '../formats/go-quote.ts';

const WORD = /[\p{L}\p{N}]+/gu;
/** A shorter value turns up by chance inside other words and numbers. */
const DISTINCT = 4;
const SHORTEST_WORD = 3;
/** So many letters and digits in a row are recognised in a word, even if the value was cut off or has lost its quotes. */
const STRETCH = 8;

export const wordsOf = (text: string): string[] => text.toLowerCase().match(WORD) ?? [];

const stretchesOf = (text: string): string[] =>
	Array.from({ length: text.length - STRETCH + 1 }, (_, i) => text.slice(i, i + STRETCH));

/** Replaces values with `${NAME}`. Shells and parsers take values apart before they complain, so it also looks for their parts. */
export class Masks {
	/** Each has the name for a text. */
	private readonly wholes = new Map<string, string>();
	private readonly parts = new Map<string, string>();

	/** @param open words that are no secret, even if they're a part of a value */
	constructor(private readonly open: ReadonlySet<string>) {}

	/** @param words those that are also hidden when they stand alone */
	add(name: string, value: string, words = wordsOf(value)): void {
		for (const line of [value, ...value.split('\n')].map((text) => text.trim()))
			for (const form of [line, goQuote(line).slice(1, -1)])
				if (line.length > 1 && !this.wholes.has(form)) this.wholes.set(form, name);
		for (const part of [...words, words.join(''), ...stretchesOf(words.join(''))])
			if (part.length >= SHORTEST_WORD && !this.parts.has(part)) this.parts.set(part, name);
	}

	hide(text: string): string {
		const found = [...this.wholesIn(text)];
		for (const { 0: word, index } of text.matchAll(WORD)) {
			const [lower, end] = [word.toLowerCase(), index + word.length];
			const part = [lower, ...stretchesOf(lower)].find((one) => this.parts.has(one));
			if (part !== undefined && !this.open.has(lower)) found.push([index, end, this.parts.get(part)!]);
		}
		let [result, done, last] = ['', 0, ''];
		for (const [start, end, name] of found.sort((a, b) => a[0] - b[0] || b[1] - a[1])) {
			if (end <= done) continue;
			const between = text.slice(done, start);
			// What's between two parts of a value belongs to it.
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
				if (value.length >= DISTINCT || !isInside) yield [start, end, name];
			}
	}
}
