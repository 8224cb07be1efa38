import type { FlagRow } from './flags.ts';

/** An invalid command-line flag. Messages match Go's flag package. */
export class FlagError extends Error {
	override name = 'FlagError';
}

export class Arguments {
	private readonly values = new Map<string, string[]>();
	readonly positionals: readonly string[];

	/**
	 * Parses arguments like Go's flag package, which accepts one or two dashes and stops at the first positional
	 * argument. Like codegangsta/cli, it first moves leading positional arguments to the end.
	 * @throws FlagError
	 */
	constructor(
		private readonly rows: readonly FlagRow[],
		line: readonly string[],
		private readonly env: ReadonlyMap<string, string>
	) {
		const terminator = line.indexOf('--');
		const firstFlag = line.findIndex((word) => word.startsWith('-') && word !== '-');
		const reordered =
			firstFlag > 0 && (terminator < 0 || firstFlag < terminator)
				? [...line.slice(firstFlag), ...line.slice(0, firstFlag)]
				: [...line];
		this.positionals = this.parse(reordered);
	}

	private parse(line: string[]): string[] {
		while (line.length > 0) {
			const word = line[0]!;
			if (!word.startsWith('-') || word === '-') break;
			line.shift();
			if (word === '--') break;
			const match = /^--?([^=-][^=]*)(?:=(.*))?$/s.exec(word);
			if (!match) throw new FlagError(`bad flag syntax: ${word}`);
			const name = match[1]!;
			let value = match[2];
			const row = this.rows.find(({ names }) => names.includes(name));
			if (!row)
				throw new FlagError(
					name === 'help' || name === 'h' ? 'help requested' : `flag provided but not defined: -${name}`
				);
			if (row.type === 'bool') value ??= 'true';
			else value ??= line.shift();
			if (value === undefined) throw new FlagError(`flag needs an argument: -${name}`);
			if (row.type === 'int' && !/^[+-]?\d+$/.test(value)) {
				throw new FlagError(
					`invalid value "${value}" for flag -${name}: strconv.ParseInt: parsing "${value}": invalid syntax`
				);
			}
			const key = row.names[0]!;
			if (row.type === 'list') this.values.set(key, [...(this.values.get(key) ?? []), value]);
			else this.values.set(key, [value]);
		}
		return line;
	}

	isSet(name: string): boolean {
		return this.values.has(name);
	}

	text(name: string): string {
		const row = this.rows.find(({ names }) => names.includes(name));
		const fromEnv = row?.env === undefined ? undefined : this.env.get(row.env);
		return this.values.get(name)?.at(-1) ?? (fromEnv || (row?.def ?? ''));
	}

	list(name: string): readonly string[] {
		const row = this.rows.find(({ names }) => names.includes(name));
		const fromEnv = row?.env === undefined ? undefined : this.env.get(row.env);
		return this.values.get(name) ?? (fromEnv ? fromEnv.split(',') : []);
	}

	bool(name: string): boolean {
		return this.values.get(name)?.at(-1) === 'true';
	}
}
