import { parseArgs } from 'node:util';
import { UsageError } from './usage-error.ts';

export interface OptionRow {
	name: string;
	/** Placeholder for the option's value; undefined if the option is a switch. */
	value?: string;
	text: string;
}

export interface Options {
	/** True if the option was given, or the switch is on. */
	has(name: string): boolean;
	text(name: string, fallback: string): string;
	/** All values of an option that can be given several times. */
	all(name: string): readonly string[];
	/**
	 * Returns the option's value as an integer.
	 * @throws UsageError if the value isn't an integer, or is below the minimum
	 */
	count(name: string, fallback: number, min?: number): number;
	positionals: string[];
}

/**
 * Parses the value of a switch. Accepts Docker's and YAML's spellings of booleans, since CI pipelines are written in
 * YAML.
 * @throws UsageError
 */
function parseSwitch(name: string, value = 'true'): boolean {
	if (/^(true|t|1|yes|y|on)$/i.test(value)) return true;
	if (/^(false|f|0|no|n|off)$/i.test(value)) return false;
	throw new UsageError(`"${value}" isn't a valid value for --${name}. Use --${name}=true or --${name}=false`);
}

/**
 * Parses a command's arguments into options (`--name value` or `--name=value`), switches (`--name` or `--name=false`)
 * and positional arguments.
 * @throws UsageError
 */
export function parseOptions(argv: readonly string[], rows: readonly OptionRow[]): Options {
	const { tokens } = parseArgs({
		// We have no short options, so hide arguments like `-a` from parseArgs behind a placeholder. They're restored by
		// index below.
		args: argv.map((word) => (word.startsWith('--') ? word : 'word')),
		options: Object.fromEntries(
			rows.map(({ name, value }) => [name, { type: value === undefined ? 'boolean' : 'string' } as const])
		),
		// Strict mode rejects `--switch=false`, and values that begin with a dash.
		strict: false,
		tokens: true
	});
	const values = new Map<string, string[]>();
	const positionals: string[] = [];
	for (const token of tokens) {
		if (token.kind === 'positional') positionals.push(argv[token.index]!);
		if (token.kind !== 'option') continue;
		const { name, inlineValue } = token;
		const next = argv[token.index + 1];
		const row = rows.find((r) => r.name === name);
		if (!row)
			throw new UsageError(`unknown option --${name}. Available options: ${rows.map((r) => `--${r.name}`).join(', ')}`);
		if (row.value !== undefined) {
			const value = inlineValue ? token.value : next;
			if (value === undefined) throw new UsageError(`--${name} needs a value: --${name} ${row.value}`);
			values.set(name, [...(values.get(name) ?? []), value]);
		} else if (!inlineValue && next === 'false') throw new UsageError(`to turn --${name} off, write --${name}=false`);
		else if (parseSwitch(name, token.value)) values.set(name, ['true']);
		else values.delete(name);
	}
	const warned = new Set<string>();
	/**
	 * Returns an option's last value. Repeating an option only causes a warning, because scripts do so to override their
	 * defaults.
	 */
	const last = (name: string): string | undefined => {
		const given = values.get(name) ?? [];
		if (new Set(given).size > 1 && !warned.has(name)) {
			warned.add(name);
			process.stderr.write(`swarmlab: --${name} takes one value, so only the last one is used: ${given.at(-1)!}\n`);
		}
		return given.at(-1);
	};
	return {
		has: (name) => values.has(name),
		text: (name, fallback) => last(name) ?? fallback,
		all: (name) => values.get(name) ?? [],
		count(name, fallback, min = 0) {
			const given = last(name);
			if (given === undefined) return fallback;
			const number = Number(given);
			if (!Number.isInteger(number) || number < min)
				throw new UsageError(`${given} isn't a valid value for --${name}. Use a whole number, ${min} or higher`);
			return number;
		},
		positionals
	};
}
