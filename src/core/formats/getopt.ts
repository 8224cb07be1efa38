/**
 * The options that a program accepts. `short` uses a syntax like getopt(3): 'q' takes no value, 'n:' requires a value,
 * and 'i?' takes an optional attached value.
 */
export interface OptionTable {
	short?: string;
	/** Maps each long option to the letter that identifies it. */
	long?: Readonly<Record<string, string>>;
	/** The letters of long-only options that require a value. */
	valued?: string;
	/** If true, option parsing stops at the first operand, as in `xargs` and `env`. */
	stopsAtOperand?: boolean;
	/** The option that a bare number sets. For example, 'n' makes `head -5` mean `head -n5`. */
	numberLetter?: string;
	/** If true, negative numbers such as -1 are operands, as in `seq`. */
	takesNegativeNumbers?: boolean;
	/** Returns true if `typed` may abbreviate a long option. By default, long options must be spelled out. */
	abbreviates?: (typed: string) => boolean;
}

interface OptionError {
	kind: 'unknown' | 'needs value' | 'takes no value';
	/** The invalid option, such as '-x' or '--name'. Unknown long options include any '=value' suffix. */
	option: string;
	/** The command-line argument that contains the option. */
	word: string;
}

export class Options {
	readonly given: { letter: string; value: string; hasEquals?: boolean }[] = [];
	readonly operands: string[] = [];
	/** For each operand before `--`, the number of options that precede it. */
	readonly givenBefore: number[] = [];
	readonly errors: OptionError[] = [];

	/** The first unknown option, if any. */
	get unknown(): string | undefined {
		return this.errors.find(({ kind }) => kind === 'unknown')?.option;
	}

	has(letter: string): boolean {
		return this.given.some((option) => option.letter === letter);
	}

	/** Returns the value of the option's last occurrence. */
	value(letter: string): string | undefined {
		return this.given.findLast((option) => option.letter === letter)?.value;
	}

	values(letter: string): string[] {
		return this.given.filter((option) => option.letter === letter).map((option) => option.value);
	}

	/** Returns whichever of the option letters appears last on the command line. */
	last(letters: string): string | undefined {
		return this.given.findLast((option) => letters.includes(option.letter))?.letter;
	}
}

/**
 * Parses arguments like getopt_long(3). Errors are collected instead of thrown, because each program words them
 * differently.
 */
export function getopt(args: readonly string[], table: OptionTable): Options {
	const options = new Options();
	const rest = args.values();
	for (const word of rest) {
		if (word === '--') break;
		if (word.startsWith('--')) readLong(word, rest, table, options);
		else if (!/^-./s.test(word) || (table.takesNegativeNumbers && /^-[.\d]/.test(word))) {
			options.operands.push(word);
			options.givenBefore.push(options.given.length);
			if (table.stopsAtOperand) break;
		} else if (table.numberLetter && /^-\d+$/.test(word))
			options.given.push({ letter: table.numberLetter, value: word.slice(1) });
		else readLetters(word, rest, table, options);
	}
	for (const word of rest) options.operands.push(word);
	return options;
}

type ArgIterator = Iterator<string, undefined>;

function readLong(word: string, rest: ArgIterator, table: OptionTable, { given, errors: mistakes }: Options): void {
	const { long = {}, abbreviates } = table;
	const [typed = '', inline] = word.slice(2).split(/=(.*)/s);
	const name = Object.hasOwn(long, typed)
		? typed
		: Object.keys(long).find((known) => abbreviates?.(typed) && known.startsWith(typed));
	if (name === undefined) return void mistakes.push({ kind: 'unknown', option: word, word });
	const letter = long[name]!;
	const takes = valueOf(letter, table);
	const value = inline ?? (takes === 'required' ? rest.next().value : '');
	if (value === undefined) mistakes.push({ kind: 'needs value', option: `--${name}`, word });
	if (takes === 'none' && inline !== undefined) mistakes.push({ kind: 'takes no value', option: `--${name}`, word });
	given.push({ letter, value: value ?? '', hasEquals: inline !== undefined });
}

function readLetters(word: string, rest: ArgIterator, table: OptionTable, { given, errors: mistakes }: Options): void {
	for (let at = 1; at < word.length; at++) {
		const letter = word[at]!;
		if (/[:?]/.test(letter) || !table.short?.includes(letter))
			return void mistakes.push({ kind: 'unknown', option: `-${letter}`, word });
		const takes = valueOf(letter, table);
		const value = takes === 'none' ? '' : word.slice(at + 1) || (takes === 'required' ? rest.next().value : '');
		if (value === undefined) mistakes.push({ kind: 'needs value', option: `-${letter}`, word });
		given.push({ letter, value: value ?? '' });
		if (takes !== 'none') return;
	}
}

function valueOf(letter: string, { short = '', valued = '' }: OptionTable): 'required' | 'optional' | 'none' {
	if (short.includes(`${letter}:`) || valued.includes(letter)) return 'required';
	return short.includes(`${letter}?`) ? 'optional' : 'none';
}
