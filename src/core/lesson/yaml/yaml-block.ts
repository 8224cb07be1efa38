import type { Definitions } from '../expressions/definitions.ts';
import { nearestWord, unknownKey } from '../lesson-error.ts';
import type { Mistakes } from '../parse/mistakes.ts';
import { checkedExpression } from '../expressions/read-expression.ts';
import { CUT_SHORT, linesCutShort, NEEDS_QUOTES } from './missing-quotes.ts';
import { isMap } from './read-yaml.ts';
import { YamlNode } from './yaml-node.ts';

export type Fail = (line: number, problem: string) => never;

/** The YAML map in a code fence. Wraps a `YamlNode`, adding CEL expressions and recovery from errors. */
export class YamlBlock {
	/** Additional variables that the fence's expressions may use. */
	names: readonly string[] = [];
	private readonly root: YamlNode;

	constructor(
		text: string,
		/** The line number of the opening fence. */
		readonly line: number,
		allowed: readonly string[],
		protected readonly mistakes: Mistakes,
		private readonly definitions: Definitions = new Map()
	) {
		this.root = YamlNode.parse(text, mistakes.file, line + 1);
		for (const cut of linesCutShort(text, line + 1)) mistakes.warn(cut, CUT_SHORT);
		const values = this.root.value;
		if (!isMap(values)) this.root.fail(`this fence needs one or more of these keys: ${allowed.join(', ')}.`);
		for (const key of Object.keys(values).filter((one) => !allowed.includes(one))) {
			mistakes.report(this.lineOf(key), unknownKey(key, allowed));
			// Copy the value to the intended key, so that a typo isn't also reported as a missing key.
			values[nearestWord(key, allowed, 2) ?? key] ??= values[key];
		}
	}

	node(key: string): YamlNode {
		return this.root.get(key);
	}

	get(key: string): unknown {
		return this.node(key).value;
	}

	lineOf(key: string): number {
		return this.node(key).line;
	}

	fail(key: string, problem: string): never {
		return this.node(key).fail(problem);
	}

	failItem(key: string, index: number, problem: string): never {
		return this.node(key).get(index).fail(problem);
	}

	/**
	 * Returns a required string. If it's missing or isn't text, reports an error and returns an empty string.
	 * @param what advice to append to the error message
	 */
	need(key: string, what = ''): string {
		const value = this.get(key);
		if (typeof value === 'string') return value;
		if (this.node(key).isGiven) this.mistakes.report(this.lineOf(key), NEEDS_QUOTES);
		else this.mistakes.report(this.line + 1, `\`${key}\` is missing${what && `: ${what}`}.`);
		return '';
	}

	list(key: string): unknown[] | undefined {
		const value = this.get(key);
		return Array.isArray(value) ? value : undefined;
	}

	/** Validates a CEL expression and expands its definitions. If it's invalid, reports an error and returns 'false'. */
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
}
