/**
 * Returns the index of the answer that a digit key selects, or undefined for other keys. Stops a handled event, so that
 * the digit doesn't reach the terminal.
 */
export function answerOfKey(event: KeyboardEvent, count: number): number | undefined {
	const index = Number(event.key) - 1;
	if (event.ctrlKey || event.metaKey || event.altKey || !(index >= 0 && index < count)) return undefined;
	event.preventDefault();
	event.stopPropagation();
	return index;
}
