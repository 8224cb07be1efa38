import type { Definitions } from '../expressions/definitions.ts';
import { nearestWord, unknownKey } from '../lesson-error.ts';
import type { Mistakes } from '../parse/mistakes.ts';
import { checkedExpression } from '../expressions/read-expression.ts';
import { isMap, readYaml } from './read-yaml.ts';

export type Fail = (line: number, problem: string) => never;

/** The YAML in a fence. It knows the line of each key, for error messages. */
export class YamlBlock {
	/** What its expressions can use besides the snapshot. */
	names: readonly string[] = [];
	private readonly values: Readonly<Record<string, unknown>>;

	constructor(
		private readonly text: string,
		/** Line of the fence. */
		readonly line: number,
		allowed: readonly string[],
		protected readonly mistakes: Mistakes,
		private readonly definitions: Definitions = new Map()
	) {
		this.values = this.read(allowed);
	}

	fail(key: string, problem: string): never {
		return this.mistakes.fail(this.lineOf(key), problem);
	}

	/** For an item of a list, from 0. */
	failItem(key: string, index: number, problem: string): never {
		return this.mistakes.fail(this.lineOfItem(key, index), problem);
	}

	lineOfItem(key: string, index: number): number {
		const lines = this.text.split('\n');
		const start = lines.findIndex((line) => line.startsWith(`${key}:`));
		const items = lines.flatMap((line, i) => (i > start && /^\s*- /.test(line) ? [i] : []));
		const at = items[index];
		return at === undefined ? this.lineOf(key) : this.line + 1 + at;
	}

	/** The first line that has this text, from a key's line on. */
	lineWith(key: string, text: string): number {
		const first = this.lineOf(key);
		const lines = this.text.split('\n').slice(first - this.line - 1);
		return (
			first +
			Math.max(
				0,
				lines.findIndex((line) => line.includes(text))
			)
		);
	}

	get(key: string): unknown {
		return this.values[key];
	}

	/** The text of a required key. @param what what to write there, for the message */
	need(key: string, what = ''): string {
		const value = this.values[key];
		if (typeof value === 'string') return value;
		this.mistakes.report(this.line + 1, `\`${key}\` is missing${what && `: ${what}`}.`);
		return '';
	}

	list(key: string): unknown[] | undefined {
		const value = this.values[key];
		return Array.isArray(value) ? value : undefined;
	}

	/** An expression in a check (CEL). */
	expression(source: unknown, key: string, line = this.lineOf(key)): string {
		return this.mistakes.recover(() => this.checked(source, key, line)) ?? 'false';
	}

	private checked(source: unknown, key: string, line: number): string {
		if (typeof source !== 'string' && typeof source !== 'boolean')
			return this.mistakes.fail(line, `\`${key}\` must be an expression, such as \`services.web.running == 2\`.`);
		return checkedExpression(
			String(source),
			(problem) => this.mistakes.fail(line, problem),
			this.definitions,
			this.names
		);
	}

	lineOf(key: string): number {
		const at = this.text.split('\n').findIndex((line) => line.startsWith(`${key}:`));
		return this.line + 1 + Math.max(0, at);
	}

	private read(allowed: readonly string[]): Record<string, unknown> {
		const values = readYaml(this.text, (line, problem) => this.mistakes.fail(this.line + line, problem));
		if (!isMap(values))
			return this.mistakes.fail(this.line + 1, `this fence needs one or more of these keys: ${allowed.join(', ')}.`);
		for (const key of Object.keys(values).filter((one) => !allowed.includes(one))) {
			this.mistakes.report(this.lineOf(key), unknownKey(key, allowed));
			// A mistyped key shouldn't be reported as missing, too.
			values[nearestWord(key, allowed, 2) ?? key] ??= values[key];
		}
		return values;
	}
}
