import type { Process } from '../../sim/process.ts';
import { CliError } from '../errors.ts';

/** Keys and list indexes that lead from the top of a Compose file to a value. */
export type Place = readonly string[];

/** Docker's errors name no lines, so the loader notes on the side which part of the file each is about. */
const places = new WeakMap<CliError, Place>();

export const placeOf = (error: CliError): Place => places.get(error) ?? [];

/** Puts `place` before what's known of an error's place. */
export function placed<Thrown>(place: Place, error: Thrown): Thrown {
	if (error instanceof CliError) places.set(error, [...place, ...placeOf(error)]);
	return error;
}

/** Does something with one part of a file. */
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
