/**
 * For buttons that do something else, or the same again, as soon as they've been clicked: the second click of a double click
 * isn't meant for that. Keys and screen readers always count.
 */
export function firstClick(act: (event: MouseEvent) => void): (event: MouseEvent) => void {
	return (event) => {
		if (event.detail <= 1) act(event);
	};
}
