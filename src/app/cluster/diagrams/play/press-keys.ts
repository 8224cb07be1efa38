/** Returns a keydown handler that gives an SVG element the keys of a button. */
export const pressKeys =
	(press: () => void) =>
	(event: KeyboardEvent): void => {
		if ((event.key !== 'Enter' && event.key !== ' ') || event.ctrlKey || event.altKey || event.metaKey) return;
		event.preventDefault();
		event.stopPropagation();
		if (!event.repeat) press();
	};
