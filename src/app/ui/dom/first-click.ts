/**
 * Wraps a click handler so that it ignores the second click of a double click. Activation by keyboard or screen reader
 * is never ignored.
 */
export function firstClick(act: (event: MouseEvent) => void): (event: MouseEvent) => void {
	return (event) => {
		if (event.detail <= 1) act(event);
	};
}
