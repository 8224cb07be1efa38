/** What a program takes, in the manner of getopt(3): 'n:qi?' = -n with a value, -q without, -i with one only if attached. */
export interface OptionTable {
	short?: string;
	/** Long name → letter. */
	long?: Readonly<Record<string, string>>;
	/** Letters of `long` that take a value and aren't short options. */
	valued?: string;
	/** Operands end the options (`xargs`, `env`). */
	stopsAtOperand?: boolean;
	/** -5 means -n5 (`head`, `tail`). */
	numberLetter?: string;
	/** -1 is an operand (`seq`). */
	takesNegativeNumbers?: boolean;
	/** Whether this may be the beginning of a long name. By default, only whole names count. */
	abbreviates?: (typed: string) => boolean;
}

interface Mistake {
	kind: 'unknown' | 'needs value' | 'takes no value';
	/** '-x' or '--name'. An unknown long option is as it was typed, with its value. */
	option: string;
	/** The argument that it's a part of. */
	word: string;
}

export class Options {
	readonly given: { letter: string; value: string; hasEquals?: boolean }[] = [];
	readonly operands: string[] = [];
	/** How many options came before each operand, up to `--`. */
	readonly givenBefore: number[] = [];
	readonly mistakes: Mistake[] = [];

	/** The first option that the table doesn't have. */
	get unknown(): string | undefined {
		return this.mistakes.find(({ kind }) => kind === 'unknown')?.option;
	}

	has(letter: string): boolean {
		return this.given.some((option) => option.letter === letter);
	}

	/** The value given last. */
	value(letter: string): string | undefined {
		return this.given.findLast((option) => option.letter === letter)?.value;
	}

	values(letter: string): string[] {
		return this.given.filter((option) => option.letter === letter).map((option) => option.value);
	}

	/** Which of these letters was given last. */
	last(letters: string): string | undefined {
		return this.given.findLast((option) => letters.includes(option.letter))?.letter;
	}
}

/** Reads arguments as getopt_long(3) does. It only collects mistakes, because each program has its own words for them. */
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

type Words = Iterator<string, undefined>;

function readLong(word: string, rest: Words, table: OptionTable, { given, mistakes }: Options): void {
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

function readLetters(word: string, rest: Words, table: OptionTable, { given, mistakes }: Options): void {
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
