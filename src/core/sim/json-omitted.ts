/**
 * Wraps an event field to exclude it from JSON, and thus from the trace hash. Use it for data that may contain
 * passwords, or that must not affect the hashes in saved links. The value survives structured cloning, so the page
 * still receives it.
 */
export class JsonOmitted<T> {
	constructor(readonly value: T) {}

	toJSON(): undefined {
		return undefined;
	}
}
