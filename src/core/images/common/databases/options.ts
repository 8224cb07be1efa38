/** What a client takes: 'tc:p?' = -t, -c with a value, -p with one only if attached. */
export interface OptionTable {
	short: string;
	/** Long name → letter. */
	long: Readonly<Record<string, string>>;
}

/** A client's command line, in the manner of getopt_long. */
export class Options {
	readonly given: { letter: string; value: string; isLong?: boolean }[] = [];
	readonly operands: string[] = [];
	/** The first option that the table doesn't have, as it was typed. */
	unknown: string | undefined;

	constructor(argv: readonly string[], table: OptionTable) {
		const words = argv.slice(1);
		for (let word = words.shift(); word !== undefined; word = words.shift()) {
			if (word === '--') {
				this.operands.push(...words);
				return;
			}
			if (word.startsWith('--')) {
				const [name = '', ...rest] = word.slice(2).split('=');
				const letter = Object.hasOwn(table.long, name) ? table.long[name]! : undefined;
				if (letter === undefined) this.unknown ??= word;
				else if (kindOf(letter, table) === ':')
					this.given.push({ letter, value: rest.length > 0 ? rest.join('=') : (words.shift() ?? ''), isLong: true });
				else this.given.push({ letter, value: rest.join('='), isLong: rest.length > 0 });
			} else if (word.startsWith('-') && word.length > 1) this.takeLetters(word, words, table);
			else this.operands.push(word);
		}
	}

	has(letter: string): boolean {
		return this.given.some((option) => option.letter === letter);
	}

	/** The value given last. */
	value(letter: string): string | undefined {
		return this.given.findLast((option) => option.letter === letter)?.value;
	}

	private takeLetters(word: string, words: string[], table: OptionTable): void {
		for (let i = 1; i < word.length; i++) {
			const letter = word[i]!;
			const kind = kindOf(letter, table);
			if (kind === undefined) {
				this.unknown ??= `-${letter}`;
				return;
			}
			if (kind === '') {
				this.given.push({ letter, value: '' });
				continue;
			}
			const attached = word.slice(i + 1);
			this.given.push({ letter, value: attached !== '' || kind === '?' ? attached : (words.shift() ?? '') });
			return;
		}
	}
}

function kindOf(letter: string, { short }: OptionTable): '' | ':' | '?' | undefined {
	const at = short.indexOf(letter);
	if (at < 0 || /[:?]/.test(letter)) return undefined;
	const next = short[at + 1];
	return next === ':' || next === '?' ? next : '';
}
