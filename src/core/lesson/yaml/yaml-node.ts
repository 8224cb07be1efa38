import { notADuration, parseDuration } from '../parse/duration.ts';
import { LessonError, unknownKey, unknownWord } from '../lesson-error.ts';
import { NEEDS_QUOTES } from './missing-quotes.ts';
import { readPositions, type Position } from './positions.ts';
import { isMap, readYaml } from './read-yaml.ts';

/** A YAML value with its source location. Its validation methods throw a `LessonError` that points at the value's line. */
export class YamlNode {
	private constructor(
		readonly value: unknown,
		/** The value's key, for error messages. List items have their list's key. */
		readonly name: string,
		private readonly file: string,
		private readonly position: Position
	) {}

	/**
	 * Parses a YAML document and returns its root.
	 * @param firstLine the line number at which `text` starts in `file`
	 * @param invalid the prefix for syntax error messages
	 */
	static parse(text: string, file: string, firstLine = 1, invalid?: string): YamlNode {
		const fail = (line: number, problem: string): never => {
			throw new LessonError(file, firstLine + line - 1, problem);
		};
		return new YamlNode(readYaml(text, fail, invalid), file, file, readPositions(text, firstLine));
	}

	get line(): number {
		return this.position.line;
	}

	/** The line on which a string's text starts. For `key: |`, this is below the key. */
	get textLine(): number {
		return this.position.textLine ?? this.line;
	}

	get isGiven(): boolean {
		return this.value !== undefined && this.value !== null;
	}

	get isMap(): boolean {
		return isMap(this.value);
	}

	has(key: string | number): boolean {
		return typeof this.value === 'object' && this.value !== null && Object.hasOwn(this.value, key);
	}

	/**
	 * Returns a child by key or list index. A missing child has its parent's line.
	 * @param fallback the value to use if the child is missing or null
	 */
	get(key: string | number, fallback?: unknown): YamlNode {
		const value = this.has(key) ? (this.value as Record<string, unknown>)[key] : undefined;
		const position = this.position.children?.get(String(key)) ?? { line: this.line };
		const name = typeof key === 'string' ? key : this.name;
		return new YamlNode(fallback === undefined ? value : (value ?? fallback), name, this.file, position);
	}

	/** Like `get`, but fails if the key is missing. */
	need(key: string): YamlNode {
		return this.has(key) ? this.get(key) : this.fail(`\`${key}\` is missing.`);
	}

	keys(): string[] {
		return Object.keys(this.value ?? {});
	}

	/** Fails at the first key that isn't allowed. */
	checkKeys(allowed: readonly string[]): this {
		for (const key of this.keys()) if (!allowed.includes(key)) this.get(key).fail(unknownKey(key, allowed));
		return this;
	}

	/** Checks that the value is a map and, if `allowed` is given, that it has no other keys. */
	map(allowed?: readonly string[]): this {
		if (!this.isMap)
			this.fail(
				allowed ? `this needs one or more of these keys: ${allowed.join(', ')}.` : 'this needs keys with values.'
			);
		return allowed ? this.checkKeys(allowed) : this;
	}

	/** Returns a map's entries. A missing value counts as an empty map. */
	entries(): [key: string, node: YamlNode][] {
		return this.isGiven
			? this.map()
					.keys()
					.map((key) => [key, this.get(key)])
			: [];
	}

	/** Expands a short form: any value other than a map becomes `{ [key]: value }`. */
	shorthandFor(key: string): YamlNode {
		return this.isMap
			? this
			: new YamlNode(this.isGiven ? { [key]: this.value } : {}, this.name, this.file, this.position);
	}

	string(): string {
		return typeof this.value === 'string' ? this.value : this.fail(this.isGiven ? NEEDS_QUOTES : 'this must be text.');
	}

	/** Returns a list's items. Any other value is treated as a list with one item. */
	items(): YamlNode[] {
		return Array.isArray(this.value) ? this.value.map((_, i) => this.get(i)) : [this];
	}

	/** Like `items`, but fails if the value isn't a list. */
	list(): YamlNode[] {
		return Array.isArray(this.value) ? this.items() : this.fail(`\`${this.name}\` needs a list here.`);
	}

	strings(): string[] {
		return this.items().map((item) => item.string());
	}

	/** @param what describes the expected value in the error message, such as 'a signal' */
	oneOf<Word extends string>(what: string, allowed: readonly Word[]): Word {
		const word = String(this.value) as Word;
		return allowed.includes(word) ? word : this.fail(unknownWord(`\`${word}\` isn't ${what}`, word, allowed));
	}

	number(): number {
		const { value } = this;
		return typeof value === 'number' && value >= 0 ? value : this.fail('this must be a number, 0 or higher.');
	}

	wholeNumber(min: number, max: number): number {
		const { value } = this;
		return typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max
			? value
			: this.fail(`this must be a whole number from ${min} to ${max}.`);
	}

	boolean(): boolean {
		return typeof this.value === 'boolean' ? this.value : this.fail('this must be true or false.');
	}

	/** Parses a duration such as `30s`, and returns it in milliseconds. */
	duration(): number {
		return parseDuration(String(this.value)) ?? this.fail(notADuration(String(this.value)));
	}

	fail(problem: string): never {
		throw new LessonError(this.file, this.line, problem);
	}
}
