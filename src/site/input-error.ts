/** Somebody has named something that can't be used, such as a missing file. The command's exit code is 1. */
export class InputError extends Error {
	override name = 'InputError';
}
