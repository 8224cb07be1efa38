import { FileError } from '../../../sim/fs/files.ts';
import type { Process } from '../../../sim/process.ts';
import { readAll, type ReadEnd } from '../../../sim/stream.ts';
import type { Sys } from '../../../sim/sys.ts';
import { openInput, openOutput } from '../../common/input.ts';
import { Options } from '../../../formats/getopt.ts';

/** An openssl subcommand, such as `req` or `x509`. */
export interface Command {
	/** Space-separated option names. A trailing colon marks an option that takes a value. */
	options: string;
	/** Space-separated options that real openssl has but we don't. */
	unsimulated?: string;
	run(sys: Sys, options: Options): Process<number>;
}

/** Thrown to make openssl print the message unchanged and exit with code 1. */
export class OpensslError extends Error {
	override name = 'OpensslError';
}

export const KEY_MODE = 0o600;

export function notSimulated(what: string): OpensslError {
	return new OpensslError(`openssl: swarmlab does not simulate ${what}`);
}

export function usageError(command: string, problem?: string): OpensslError {
	return new OpensslError(
		`${problem === undefined ? '' : `${command}: ${problem}\n`}${command}: Use -help for summary.`
	);
}

/**
 * Parses a subcommand's arguments.
 * @throws OpensslError if an option is invalid.
 */
export function parseArguments(name: string, command: Command, words: readonly string[]): Options {
	const options = new Options();
	const known = command.options.split(/\s+/);
	for (let i = 0; i < words.length; i++) {
		const word = words[i]!;
		if (!/^-./.test(word)) {
			options.operands.push(...words.slice(i));
			break;
		}
		const [, letter = '', inline] = /^--?([^=]*)(?:=(.*))?$/s.exec(word)!;
		if (known.includes(letter)) options.given.push({ letter, value: '' });
		else if (known.includes(`${letter}:`)) {
			const value = inline ?? words[++i];
			if (value === undefined) throw usageError(name, `Option -${letter} needs a value`);
			options.given.push({ letter, value });
		} else if (letter === 'help' || command.unsimulated?.split(/\s+/).includes(letter))
			throw notSimulated(`${name} -${letter}`);
		else throw usageError(name, `Unknown option: -${letter}`);
	}
	return options;
}

/** Opens a file for reading, or throws an OpensslError. */
export function open(sys: Sys, path: string): ReadEnd {
	try {
		return openInput(sys, path);
	} catch (error) {
		throw cannotOpen(path, 'reading', error);
	}
}

/**
 * Reads and parses a file, or throws an OpensslError.
 * @param what Describes the expected content in error messages, such as 'private key'.
 */
export function* load<T>(
	sys: Sys,
	path: string | undefined,
	what: string,
	parse: (text: string) => T | undefined
): Process<T> {
	let text: string;
	try {
		text = yield* readAll(openInput(sys, path ?? '-'));
	} catch (error) {
		if (!(error instanceof FileError)) throw error;
		throw new OpensslError(
			`Could not open file or uri for loading ${what} from ${path}\n${error.text}\nUnable to load ${what}`
		);
	}
	const found = parse(text);
	// 'eyJ' is base64-encoded JSON, which identifies our simulated swarm-node.key.
	if (found === undefined && text.includes('PRIVATE KEY-----\neyJ'))
		sys.machine.sim.notes.show("Swarmlab's nodes don't have real keys, so openssl can't read swarm-node.key.");
	if (found === undefined) throw new OpensslError(`Could not read ${what} from ${path ?? '<stdin>'}`);
	return found;
}

/**
 * Writes text to a file, or to stdout if `path` is undefined.
 * @throws OpensslError if the file can't be written.
 */
export function* save(sys: Sys, path: string | undefined, text: string, mode = 0o644): Process<void> {
	if (path === undefined || path === '-') return yield* sys.stdout.write(text);
	try {
		yield* openOutput(sys, path, 'write', mode).write(text);
	} catch (error) {
		const failure = cannotOpen(path, 'writing', error);
		if (failure instanceof OpensslError && mode === KEY_MODE) failure.message = `${sys.argv[1]}: ${failure.message}`;
		throw failure;
	}
}

function cannotOpen(path: string, purpose: string, error: unknown): unknown {
	return error instanceof FileError ? new OpensslError(`Can't open "${path}" for ${purpose}, ${error.text}`) : error;
}
