/**
 * An internal error, which always indicates a bug in Swarmlab. The page shows it along with a recording of the session.
 */
export class InvariantError extends Error {
	override name = 'InvariantError';
}

/** Throws an InvariantError if `condition` is falsy. Extra arguments are appended to the message as JSON. */
export function invariant(condition: unknown, message: string, ...values: readonly unknown[]): asserts condition {
	if (condition) return;
	throw new InvariantError(values.length ? `${message}: ${values.map((n) => JSON.stringify(n)).join(', ')}` : message);
}

/**
 * Throws `error` again if it can only come from a bug. Call it first in a `catch` that handles errors of many classes, or
 * that stores them for somebody who may never ask.
 */
export function rethrowBug(error: unknown): void {
	// Raft has an InvariantError of its own, because it imports nothing.
	const isInvariant = error instanceof Error && error.name === 'InvariantError';
	if (isInvariant || error instanceof TypeError || error instanceof ReferenceError) throw error;
}
