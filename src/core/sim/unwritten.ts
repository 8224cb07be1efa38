/**
 * A part of an event that only goals or diagrams read. It's left out when the event is written as JSON: it can hold passwords, and the
 * hashes in people's links don't include it. In a structured clone, such as the page gets from its worker, it's plain data.
 */
export class Unwritten<T> {
	constructor(readonly value: T) {}

	toJSON(): undefined {
		return undefined;
	}
}
