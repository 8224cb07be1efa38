/**
 * The height loss, in pixels, that indicates an on-screen keyboard. It's less than any keyboard, but more than a
 * browser's toolbars.
 */
const KEYBOARD_MIN = 150;

/**
 * Shrinks the page to the area above the on-screen keyboard. Phones would otherwise scroll the page or cover the
 * terminal's prompt.
 * @returns a function that removes the listener
 */
export function stayAboveKeyboard(): (() => void) | undefined {
	const view = window.visualViewport;
	if (!view) return undefined;
	const root = document.documentElement;
	const fit = (): void => {
		// Check the scale too, because pinch-zooming also shrinks the visual viewport.
		const isOpen = view.scale < 1.05 && root.clientHeight - view.height > KEYBOARD_MIN;
		root.toggleAttribute('data-keyboard', isOpen);
		root.style.setProperty('--seen-height', isOpen ? `${view.height}px` : '');
		if (isOpen) window.scrollTo(0, 0);
	};
	view.addEventListener('resize', fit);
	return () => view.removeEventListener('resize', fit);
}
