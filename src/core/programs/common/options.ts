import { FileError } from '../../sim/fs/files.ts';
import { Signal, type Process } from '../../sim/process.ts';
import type { Program, Sys } from '../../sim/sys.ts';
import { getopt, type Options, type OptionTable } from '../../formats/getopt.ts';
import { singleQuoted } from '../../formats/shell-quote.ts';

/** Describes a program's command-line options and usage messages. */
export interface Cli extends OptionTable {
	name: string;
	/** Space-separated options that the real program has but we don't. Using one prints "swarmlab does not simulate". */
	unsimulated?: string;
	/** Exit code for an invalid option. Defaults to 1. */
	usageCode?: number;
	/** A usage line to print before the "Try --help" hint, as grep does. */
	usage?: string;
	/** A full usage text to print instead of the "Try --help" hint, as sed does. */
	wholeUsage?: string;
	/** The output of `--help`. */
	help: string;
}

/** Thrown to end a program with an error message and exit code. */
export class Failure extends Error {
	override name = 'Failure';
	constructor(
		message: string,
		readonly code: number
	) {
		super(message);
	}
}

/** Creates a program that parses its options like a GNU tool before calling `main`. */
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

/** Creates a program that prints any Failure or FileError thrown by `main`, and exits with an error code. */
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

/**
 * Parses a command line.
 * @throws Failure with GNU's message if an option is invalid.
 */
export function parseOptions(cli: Cli, args: readonly string[]): Options {
	const unsimulated = cli.unsimulated?.split(' ') ?? [];
	const options = getopt(args, { ...cli, abbreviates: (typed) => !unsimulated.includes(typed) });
	if (options.errors.length === 0) return options;
	const { kind, option, word } = options.errors[0]!;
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

/** Wraps a file name in single quotes for an error message, like GNU coreutils. */
export function quoteName(name: string): string {
	return singleQuoted(name);
}

/** Quotes a file name for an error message, but only if it contains special characters. */
export function quoteNameIfNeeded(name: string): string {
	return name === '' || /[\s'"$`*?\\;&|<>()[\]{}#~!]/.test(name) || name.includes(':') ? quoteName(name) : name;
}
