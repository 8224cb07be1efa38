import { FileError } from '../../sim/files.ts';
import { Signal, type Process } from '../../sim/process.ts';
import type { Program, Sys } from '../../sim/sys.ts';
import { getopt, type Options, type OptionTable } from '../../formats/getopt.ts';
import { singleQuoted } from '../../formats/shell-quote.ts';

/** A program's options, and its words for wrong ones. */
export interface Cli extends OptionTable {
	name: string;
	/** Letters and long names that GNU has and we leave out: told as such. */
	unsimulated?: string;
	/** Exit code of a wrong option: 1, but 2 for ls, grep and sort. */
	usageCode?: number;
	/** A line before the hint at --help (`grep`). */
	usage?: string;
	/** In place of that hint (`sed`). */
	wholeUsage?: string;
	/** For --help: mostly one line. */
	help: string;
}

/** Ends a program with a message on its standard error. */
export class Failure extends Error {
	override name = 'Failure';
	constructor(
		message: string,
		readonly code: number
	) {
		super(message);
	}
}

/** Makes a program with GNU's handling of options. */
export function gnuProgram(cli: Cli, main: (sys: Sys, options: Options) => Process<number>): Program {
	return plainProgram(cli.name, function* (sys) {
		const args = sys.argv.slice(1);
		const firstOperand = cli.stopsAtOperand ? args.findIndex((arg) => !arg.startsWith('-')) : -1;
		if (!(firstOperand < 0 ? args : args.slice(0, firstOperand)).includes('--help'))
			return yield* main(sys, parseOptions(cli, args));
		yield* sys.stdout.write(`${cli.help}\n`);
		return 0;
	});
}

/** A Failure or FileError that reaches this program is told, and becomes its exit code. */
export function plainProgram(name: string, main: (sys: Sys) => Process<number>): Program {
	return {
		name,
		*run(sys) {
			try {
				return yield* main(sys);
			} catch (error) {
				if (error instanceof Signal || !(error instanceof Failure || error instanceof FileError)) throw error;
				yield* sys.stderr.write(`${name}: ${error.message}\n`);
				return error instanceof Failure ? error.code : 1;
			}
		}
	};
}

/** @throws Failure with GNU's words */
export function parseOptions(cli: Cli, args: readonly string[]): Options {
	const unsimulated = cli.unsimulated?.split(' ') ?? [];
	const options = getopt(args, { ...cli, abbreviates: (typed) => !unsimulated.includes(typed) });
	if (options.mistakes.length === 0) return options;
	const { kind, option, word } = options.mistakes[0]!;
	const code = cli.usageCode ?? 1;
	const hint = cli.wholeUsage
		? `\n${cli.wholeUsage}`
		: `${cli.usage === undefined ? '' : `\n${cli.usage}`}\nTry '${cli.name} --help' for more information.`;
	const isLong = word.startsWith('--');
	const name = isLong ? option.slice(2).split('=', 1)[0]! : option.slice(1);
	if (kind === 'unknown' && unsimulated.includes(name))
		throw new Failure(`swarmlab does not simulate ${isLong ? '--' : '-'}${name}`, code);
	const problem = {
		unknown: isLong ? `unrecognized option '${option}'` : `invalid option -- '${name}'`,
		'needs value': isLong ? `option '${option}' requires an argument` : `option requires an argument -- '${name}'`,
		'takes no value': `option '${option}' doesn't allow an argument`
	}[kind];
	throw new Failure(problem + hint, code);
}

/** GNU puts names that need it in quotes: 'a b'. */
export function shown(name: string): string {
	return singleQuoted(name);
}

/** As most messages do: quotes only where they are needed. */
export function shownIfOdd(name: string): string {
	return name === '' || /[\s'"$`*?\\;&|<>()[\]{}#~!]/.test(name) || name.includes(':') ? shown(name) : name;
}
