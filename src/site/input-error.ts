/** A problem with the user's input, such as a missing file. The command exits with code 1. */
export class InputError extends Error {
	override name = 'InputError';
}
