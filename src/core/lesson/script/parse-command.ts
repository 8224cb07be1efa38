// Reads a command that hasn't run, with the shell's parser and Docker's own table of options.
import { COMMANDS, type CommandSyntax } from '../../redaction/docker-syntax.ts';
import { memoized } from '../../sim/memo.ts';
import { dockerCommand } from '../snapshot/programs.ts';
import { programsIn } from './command-effects.ts';
import { PLACEHOLDER } from './placeholders.ts';

export interface ParsedProgram {
	/** The name that all spellings share, as in `ProgramFacts`: `docker stack up` is `docker stack deploy`. */
	name: string;
	/** The words after the name, as they were written. */
	args: readonly string[];
	/** The arguments that aren't options or their values. For `docker run`, that's the image and everything after it. */
	operands: readonly string[];
	/**
	 * The options' values by long name, so `-p 80:80` is `{ '--publish': ['80:80'] }`. A switch has 'true' or 'false'.
	 * The table has neither `docker compose` nor other programs, so their options count as switches, unless they have `=`.
	 */
	options: Readonly<Partial<Record<string, readonly string[]>>>;
}

/**
 * Returns the programs of a card or any other line, also those in pipes, loops and substitutions. A placeholder becomes a
 * variable, as in `$worker_token`. Each line is only parsed once.
 */
export const parseCommand = memoized((line: string): readonly ParsedProgram[] =>
	programsIn(line.replace(PLACEHOLDER, (_, name: string) => `$${name.replaceAll('-', '_')}`)).map(parseProgram)
);

/** Tells a program's options from its operands. It also takes the `ProgramFacts` of one that has run. */
export function parseProgram({ name: written, args }: Pick<ParsedProgram, 'name' | 'args'>): ParsedProgram {
	const syntax = written.startsWith('docker ') ? COMMANDS.get(written.slice('docker '.length)) : undefined;
	const name = syntax ? dockerCommand(syntax.path.split(' ')).name : written;
	const operands: string[] = [];
	const options: Record<string, string[]> = {};
	const rest = [...args];
	for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
		const isOption = /^-./.test(word) && word !== '--';
		if (isOption) for (const [option, value] of optionsIn(word, rest, syntax)) (options[option] ??= []).push(value);
		else if (word === '--') operands.push(...rest.splice(0));
		else operands.push(word, ...(syntax?.interspersed === false ? rest.splice(0) : []));
	}
	return { name, args, operands, options };
}

/** Reads a word such as `--name=web` or `-dp80:80`. If the option's value is the next word, takes it from `rest`. */
function optionsIn(word: string, rest: string[], syntax: CommandSyntax | undefined): [name: string, value: string][] {
	if (word.startsWith('--')) {
		const [option = '', value] = word.split(/=(.*)/s);
		const flag = syntax?.flags.find(({ name }) => `--${name}` === option);
		// A card may misspell one of Docker's options on purpose. Its value still isn't an operand.
		const takesValue = flag ? flag.type !== 'bool' : syntax && rest.length > 1 && !rest[0]!.startsWith('-');
		return [[option, value ?? (takesValue ? (rest.shift() ?? '') : 'true')]];
	}
	const options: [string, string][] = [];
	for (let i = 1; i < word.length; i++) {
		const flag = syntax?.flags.find(({ short }) => short === word[i]);
		const [option, attached] = [flag ? `--${flag.name}` : `-${word[i]!}`, word.slice(i + 1)];
		if (attached.startsWith('=')) return [...options, [option, attached.slice(1)]];
		if (flag && flag.type !== 'bool') return [...options, [option, attached || (rest.shift() ?? '')]];
		options.push([option, 'true']);
	}
	return options;
}
