/** An error returned by a function that a template called. */
export class FunctionError extends Error {
	override name = 'FunctionError';
}
