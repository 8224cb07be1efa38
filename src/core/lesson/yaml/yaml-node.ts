import { notADuration, parseDuration } from '../parse/duration.ts';
import { LessonError, unknownKey, unknownWord } from '../lesson-error.ts';

/** A value in images.yaml that knows its line, for messages about mistakes. */
export class Entry {
	constructor(
		private readonly source: { file: string; lines: readonly string[] },
		readonly value: unknown,
		/** From 1; 0 for the whole file. */
		private readonly line = 0
	) {}

	get isGiven(): boolean {
		return this.value !== undefined && this.value !== null;
	}

	get isMap(): boolean {
		return typeof this.value === 'object' && this.value !== null && !Array.isArray(this.value);
	}

	/** Checks that it has keys with values, and no others than those that are allowed. */
	map(allowed?: readonly string[]): this {
		if (!this.isMap)
			this.fail(
				allowed ? `this needs one or more of these keys: ${allowed.join(', ')}.` : 'this needs keys with values.'
			);
		for (const key of Object.keys(this.value as object))
			if (allowed && !allowed.includes(key)) this.get(key).fail(unknownKey(key, allowed));
		return this;
	}

	entries(): [key: string, entry: Entry][] {
		return this.isGiven ? Object.keys(this.map().value as object).map((key) => [key, this.get(key)]) : [];
	}

	/** @param otherwise its value if the key is missing or empty */
	get(key: string, otherwise?: unknown): Entry {
		const value = this.isMap ? (this.value as Record<string, unknown>)[key] : undefined;
		return new Entry(this.source, value ?? otherwise, value === undefined ? this.line : this.lineOf(key));
	}

	/** A short form: a value that isn't a map stands for a map with only this key. */
	orOnly(key: string): Entry {
		return this.isMap ? this : new Entry(this.source, this.isGiven ? { [key]: this.value } : {}, this.line);
	}

	string(): string {
		return typeof this.value === 'string'
			? this.value
			: this.fail('this must be text. Put it in quotes if YAML reads it as something else.');
	}

	/** The items of a list. Any other value is a list of one. */
	items(): Entry[] {
		const list: unknown[] = Array.isArray(this.value) ? this.value : [this.value];
		return list.map((item) => new Entry(this.source, item, this.line));
	}

	strings(): string[] {
		return this.items().map((item) => item.string());
	}

	/** @param what such as 'a signal' */
	oneOf<Word extends string>(what: string, allowed: readonly Word[]): Word {
		const word = String(this.value) as Word;
		return allowed.includes(word) ? word : this.fail(unknownWord(`\`${word}\` isn't ${what}`, word, allowed));
	}

	number(): number {
		const { value } = this;
		return typeof value === 'number' && value >= 0 ? value : this.fail('this must be a number, 0 or higher.');
	}

	wholeNumber(least: number, most: number): number {
		const { value } = this;
		return typeof value === 'number' && Number.isInteger(value) && value >= least && value <= most
			? value
			: this.fail(`this must be a whole number from ${least} to ${most}.`);
	}

	boolean(): boolean {
		return typeof this.value === 'boolean' ? this.value : this.fail('this must be true or false.');
	}

	/** In milliseconds. */
	duration(): number {
		return parseDuration(String(this.value)) ?? this.fail(notADuration(String(this.value)));
	}

	fail(problem: string): never {
		throw new LessonError(this.source.file, Math.max(1, this.line), problem);
	}

	/** Looks at the lines that are indented directly under this one. A key in braces is on the line of its map. */
	private lineOf(key: string): number {
		const { lines } = this.source;
		const depthOf = (line: string): number => line.search(/\S/);
		const own = this.line === 0 ? -1 : depthOf(lines[this.line - 1]!);
		let inner: number | undefined;
		for (let i = this.line; i < lines.length; i++) {
			const line = lines[i]!;
			if (/^\s*(#|$|---)/.test(line)) continue;
			if (depthOf(line) <= own) break;
			inner ??= depthOf(line);
			const text = line.trimStart().replace(/^['"]/, '');
			if (depthOf(line) === inner && text.startsWith(key) && /^['"]?\s*:(\s|$)/.test(text.slice(key.length)))
				return i + 1;
		}
		return Math.max(1, this.line);
	}
}
