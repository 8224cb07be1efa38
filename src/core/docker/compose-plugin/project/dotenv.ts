import { goQuote } from '../../../formats/go-quote.ts';
import { requireMemory } from '../../../sim/limits/limits.ts';
import { InterpolationError } from '../../compose/template.ts';
import { CliError } from '../../errors.ts';
import { substitute, type Variables } from './variables.ts';

/**
 * Parses `.env` or an `env_file` into `found`. Unlike `docker run`, Compose strips quotes and comments from values and
 * expands variables. Source: compose-go dotenv.
 * @param outer variables that take precedence over the file's own during expansion
 * @throws CliError
 */
export function readDotenv(
	path: string,
	text: string,
	found: Map<string, string>,
	outer: Variables,
	badLines: 'fail' | 'skip' = 'fail'
): void {
	const variables: Variables = { ...outer, lookup: (name) => outer.lookup(name) ?? found.get(name) };
	try {
		new Dotenv(text.replace(/^\ufeff/, ''), variables).readInto(found, badLines);
	} catch (error) {
		if (error instanceof InterpolationError) throw new CliError(`failed to read ${path}: ${error.message}`);
		throw error;
	}
}

const ESCAPES: Record<string, string> = { a: '\x07', b: '\b', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v', $: '$$' };

class Dotenv {
	private at = 0;
	private size = 0;

	constructor(
		private readonly text: string,
		private readonly variables: Variables
	) {}

	readInto(found: Map<string, string>, badLines: 'fail' | 'skip'): void {
		for (this.skipComments(); this.at < this.text.length; this.skipComments()) {
			const start = this.at;
			try {
				this.readSetting(found);
			} catch (error) {
				if (badLines === 'fail' || !(error instanceof InterpolationError)) throw error;
				this.at = start;
				this.take(/[^\n]*/y);
			}
		}
	}

	private readSetting(found: Map<string, string>): void {
		const name = this.name();
		// A name without `=` inherits its value from the environment.
		const value = this.take(/[=:]/y) === '' ? this.variables.lookup(name) : this.value();
		if (value === undefined) return;
		requireMemory((this.size += value.length));
		found.set(name, value);
	}

	private skipComments(): void {
		while (this.take(/\s+|#[^\n]*/y) !== '');
	}

	private name(): string {
		this.take(/export[ \t]+/y);
		const start = this.at;
		const name = this.take(/[\p{L}\p{N}_.\-[\] \t\r]*/uy).trimEnd();
		const next = this.text[this.at] ?? '\n';
		if (!'=:\n'.includes(next)) {
			const line = this.text.slice(start).split('\n', 1)[0]!;
			throw this.syntaxError(`unexpected character ${goQuote(next)} in variable name ${goQuote(line)}`);
		}
		if (name.includes(' ')) throw this.syntaxError('key cannot contain a space');
		return name;
	}

	private value(): string {
		this.take(/[ \t\r]*/y);
		const quote = this.text[this.at];
		if (quote !== '"' && quote !== "'") {
			const [bare = ''] = this.take(/[^\n]*/y).split(' #', 1);
			return substitute(bare.trimEnd(), this.variables);
		}
		const start = this.at++;
		while (this.at < this.text.length && this.text[this.at] !== quote) this.at += this.text[this.at] === '\\' ? 2 : 1;
		if (this.at >= this.text.length) {
			throw this.syntaxError(`unterminated quoted value ${this.text.slice(start).split('\n', 1)[0]!}`);
		}
		const inside = this.text.slice(start + 1, this.at++);
		if (quote === "'") return inside.replaceAll("\\'", "'");
		const unescaped = inside.replace(/\\([abfnrtv$"\\]|0[0-3][0-7]{2})/g, (_, code: string) =>
			code.length > 1 ? String.fromCharCode(parseInt(code, 8)) : (ESCAPES[code] ?? code)
		);
		return substitute(unescaped, this.variables);
	}

	/** Consumes and returns the text that matches at the current position. `pattern` must have the sticky flag. */
	private take(pattern: RegExp): string {
		pattern.lastIndex = this.at;
		const taken = pattern.exec(this.text)?.[0] ?? '';
		this.at += taken.length;
		return taken;
	}

	private syntaxError(text: string): InterpolationError {
		return new InterpolationError(`line ${this.text.slice(0, this.at).split('\n').length}: ${text}`);
	}
}
