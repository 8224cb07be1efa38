/** Thrown when an internal invariant is violated, which indicates a bug in this Raft implementation. */
export class InvariantError extends Error {
	override name = 'InvariantError';
}

/** Throws an InvariantError unless `holds` is true. Each `%d` or `%s` in the message is replaced by the next value. */
export function invariant(holds: boolean, message: string, ...values: readonly (string | number)[]): asserts holds {
	if (holds) return;
	let next = 0;
	throw new InvariantError(message.replace(/%[ds]/g, () => String(values[next++])));
}
