import type { Process } from '../../sim/process.ts';
import { CliError } from '../errors.ts';

/** The keys and list indexes from the root of a Compose file to a value. */
export type Place = readonly string[];

/**
 * The key path of each loader error. Docker's messages have no line numbers, so the editor uses these paths to find the
 * line.
 */
const places = new WeakMap<CliError, Place>();

export const placeOf = (error: CliError): Place => places.get(error) ?? [];

/** Prepends `path` to the key path recorded for an error, and returns the error. */
export function placed<Thrown>(place: Place, error: Thrown): Thrown {
	if (error instanceof CliError) places.set(error, [...place, ...placeOf(error)]);
	return error;
}

/** Calls `run`, and prepends `path` to the key path of any CliError that it throws. */
export function at<T>(place: Place, run: () => T): T {
	try {
		return run();
	} catch (error) {
		throw placed(place, error);
	}
}

export function* runAt<T>(place: Place, process: Process<T>): Process<T> {
	try {
		return yield* process;
	} catch (error) {
		throw placed(place, error);
	}
}
