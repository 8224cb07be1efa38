import type { Process } from '../../sim/process.ts';
import { CliError } from '../errors.ts';

/** The keys and list indexes from the root of a Compose file to a value. */
export type KeyPath = readonly string[];

/**
 * The key path of each loader error. Docker's messages have no line numbers, so the editor uses these paths to find the
 * line.
 */
const errorPaths = new WeakMap<CliError, KeyPath>();

export const errorPathOf = (error: CliError): KeyPath => errorPaths.get(error) ?? [];

/** Prepends `path` to the key path recorded for an error, and returns the error. */
export function withErrorPath<Thrown>(path: KeyPath, error: Thrown): Thrown {
	if (error instanceof CliError) errorPaths.set(error, [...path, ...errorPathOf(error)]);
	return error;
}

/** Calls `run`, and prepends `path` to the key path of any CliError that it throws. */
export function atPath<T>(path: KeyPath, run: () => T): T {
	try {
		return run();
	} catch (error) {
		throw withErrorPath(path, error);
	}
}

export function* runAtPath<T>(path: KeyPath, process: Process<T>): Process<T> {
	try {
		return yield* process;
	} catch (error) {
		throw withErrorPath(path, error);
	}
}
