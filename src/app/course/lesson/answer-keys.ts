/**
 * The answer that a key chooses while the focus is in a question: a digit names it. Elsewhere, digits go to the terminal, so
 * they're only shown at the answers then.
 */
export function answerOfKey(event: KeyboardEvent, count: number): number | undefined {
	const index = Number(event.key) - 1;
	if (event.ctrlKey || event.metaKey || event.altKey || !(index >= 0 && index < count)) return undefined;
	event.preventDefault();
	event.stopPropagation();
	return index;
}
