import type { Flag } from './command.ts';
import { ValueError } from './errors.ts';
import { goQuote } from '../formats/go-quote.ts';
import { FLAG_KINDS } from './flag-types.ts';

/** Thrown if the flags can't be parsed. The caller adds the usage text and sets the exit code. */
export class FlagError extends Error {
	override name = 'FlagError';
	/** @param oldMessage the message that Docker 1.12 prints for the same error */
	constructor(
		message: string,
		readonly oldMessage = message
	) {
		super(message);
	}
}

export class UnknownFlagError extends FlagError {
	/** @param flag the flag with its dashes */
	constructor(
		message: string,
		readonly flag: string
	) {
		super(message);
	}
}

/** The parsed flag values of a command line. */
export class FlagValues {
	/** The names of the flags that were set, in command-line order. */
	readonly given: string[] = [];
	/** Warnings for the deprecated flags that were used. */
	readonly deprecationNotices: string[] = [];
	private readonly values = new Map<string, unknown[]>();
	private readonly texts = new Map<string, string[]>();

	constructor(private readonly flags: readonly Flag[]) {}

	/** @internal used by the parser */
	set(flag: Flag, text: string): void {
		const kind = FLAG_KINDS[flag.type];
		const name = flag.as ?? flag.name;
		if (flag.once && this.changed(name)) throw new ValueError(flag.once);
		const value = kind.parse(text);
		flag.check?.(text);
		const values = kind.repeats ? (this.values.get(name) ?? []) : [];
		const texts = kind.repeats ? (this.texts.get(name) ?? []) : [];
		values.push(value);
		texts.push(text);
		this.values.set(name, values);
		this.texts.set(name, texts);
		if (!this.given.includes(name)) this.given.push(name);
		if (flag.deprecated) this.deprecationNotices.push(`Flag --${flag.name} has been deprecated, ${flag.deprecated}\n`);
	}

	changed(name: string): boolean {
		return this.values.has(name);
	}

	anyChanged(...names: string[]): boolean {
		return names.some((name) => this.changed(name));
	}

	bool(name: string): boolean {
		return (this.single(name) ?? false) as boolean;
	}

	string(name: string): string {
		return (this.single(name) ?? '') as string;
	}

	/** Returns a numeric flag's value. Durations are in nanoseconds. */
	number(name: string): number {
		return (this.single(name) ?? 0) as number;
	}

	/** Returns all parsed values of a repeatable flag. */
	all<T>(name: string): T[] {
		return (this.values.get(name) ?? []) as T[];
	}

	/** Returns a flag's raw, unparsed values. */
	list(name: string): string[] {
		return [...(this.texts.get(name) ?? [])];
	}

	/**
	 * Returns a flag's last value or its default. Returns undefined if it has neither, or doesn't exist in this Docker
	 * version.
	 */
	single(name: string): unknown {
		const values = this.values.get(name);
		if (values) return values[values.length - 1];
		const flag = this.flags.find((candidate) => candidate.name === name);
		if (flag?.def === undefined || FLAG_KINDS[flag.type].repeats) return undefined;
		return FLAG_KINDS[flag.type].parse(flag.def);
	}
}

export interface ParsedArguments {
	values: FlagValues;
	args: string[];
	/** The help flag that was used, if any. */
	help: '--help' | '-h' | undefined;
}

/**
 * Splits a command line into flags and positional arguments, following the rules of Go's pflag.
 * @throws FlagError with pflag's message
 */
export function parseFlags(flags: readonly Flag[], words: readonly string[], interspersed: boolean): ParsedArguments {
	const values = new FlagValues(flags);
	const args: string[] = [];
	let help: ParsedArguments['help'];
	const rest = [...words];
	while (rest.length > 0) {
		const word = rest.shift()!;
		if (word.length < 2 || word[0] !== '-') {
			args.push(word);
			if (!interspersed) {
				args.push(...rest);
				break;
			}
			continue;
		}
		if (word === '--') {
			args.push(...rest);
			break;
		}
		if (word.startsWith('--')) parseLong(word);
		else parseShort(word.slice(1));
	}
	return { values, args, help };

	function parseLong(word: string): void {
		const text = word.slice(2);
		if (text[0] === '-' || text[0] === '=') throw new FlagError(`bad flag syntax: ${word}`);
		const at = text.indexOf('=');
		const name = at < 0 ? text : text.slice(0, at);
		const flag = flags.find((candidate) => candidate.name === name);
		if (!flag) {
			if (name !== 'help') throw new UnknownFlagError(`unknown flag: --${name}`, `--${name}`);
			help = '--help';
			return;
		}
		if (at >= 0) store(flag, text.slice(at + 1), word);
		else if (flag.type === 'bool') store(flag, 'true', word);
		else if (rest.length > 0) store(flag, rest.shift()!, word);
		else throw new FlagError(`flag needs an argument: ${word}`);
	}

	function parseShort(letters: string): void {
		for (let left = letters; left !== '';) {
			const letter = left[0]!;
			const flag = flags.find((candidate) => candidate.short === letter);
			if (!flag) {
				if (letter !== 'h') throw new UnknownFlagError(`unknown shorthand flag: '${letter}' in -${left}`, `-${letter}`);
				help ??= '-h';
				left = left.slice(1);
			} else if (left.length > 2 && left[1] === '=') {
				store(flag, left.slice(2), left);
				return;
			} else if (flag.type === 'bool') {
				store(flag, 'true', left);
				left = left.slice(1);
			} else if (left.length > 1) {
				store(flag, left.slice(1), left);
				return;
			} else if (rest.length > 0) {
				store(flag, rest.shift()!, left);
				return;
			} else {
				throw new FlagError(`flag needs an argument: '${letter}' in -${left}`);
			}
		}
	}

	/** @param typed the flag as the user wrote it, used in Docker 1.12's error message */
	function store(flag: Flag, text: string, typed: string): void {
		try {
			values.set(flag, text);
		} catch (error) {
			if (!(error instanceof ValueError)) throw error;
			const shown = flag.short ? `-${flag.short}, --${flag.name}` : `--${flag.name}`;
			const problem = (named: string): string => `invalid argument ${goQuote(text)} for ${named}: ${error.message}`;
			throw new FlagError(problem(`${goQuote(shown)} flag`), problem(typed));
		}
	}
}
