/** Lower than any on-screen keyboard, and higher than a browser's own bars. */
const KEYBOARD_MIN = 150;

/**
 * Makes the page as high as what can be seen above an on-screen keyboard. Phones don't resize a page for it: they push it up or
 * cover its foot, which is where a terminal has its prompt.
 * @returns how to stop
 */
export function stayAboveKeyboard(): (() => void) | undefined {
	const view = window.visualViewport;
	if (!view) return undefined;
	const root = document.documentElement;
	const fit = (): void => {
		// Who zooms in with two fingers also sees less of the page.
		const isOpen = view.scale < 1.05 && root.clientHeight - view.height > KEYBOARD_MIN;
		root.toggleAttribute('data-keyboard', isOpen);
		root.style.setProperty('--seen-height', isOpen ? `${view.height}px` : '');
		if (isOpen) window.scrollTo(0, 0);
	};
	view.addEventListener('resize', fit);
	return () => view.removeEventListener('resize', fit);
}
