/**
 * Restores the focus when the focused element is removed or disabled, so that keyboard users don't lose their place.
 * The focus moves to the nearest focusable ancestor, or else to the lesson or the main element.
 */
export function keepFocus(): void {
	/** The focused element, followed by its ancestors. */
	let path: HTMLElement[] = [];
	const isLost = (): boolean => {
		const at = document.activeElement;
		// Firefox leaves the focus on a disabled button, which then swallows every key.
		return path.length > 0 && (at === document.body || (at === path[0] && !canFocus(path[0])));
	};
	/**
	 * Don't restore the focus if the element is still focusable, since a click or a script then blurred it on purpose.
	 */
	const forget = (): void => {
		if (isLost() && canFocus(path[0]!)) path = [];
	};
	document.addEventListener('focusin', ({ target }) => {
		path = [];
		for (let at = target as HTMLElement | null; at; at = at.parentElement) path.push(at);
	});
	// Chromium also fires `focusout` when it removes an element, so check in a microtask, after the removal.
	document.addEventListener('focusout', () => queueMicrotask(forget));
	document.addEventListener('pointerup', () => setTimeout(forget));

	const restore = (): void => {
		if (!isLost()) return;
		const next =
			path.find((element) => element.matches('[tabindex]') && canFocus(element) && element.checkVisibility()) ??
			document.querySelector<HTMLElement>('#lesson, main');
		path = [];
		if (!next) return;
		if (!next.hasAttribute('tabindex')) next.tabIndex = -1;
		next.focus({ preventScroll: true });
	};
	new MutationObserver(() => {
		if (path.length > 0 && !canFocus(path[0]!)) restore();
	}).observe(document.body, {
		childList: true,
		subtree: true,
		attributes: true,
		attributeFilter: ['disabled', 'hidden', 'inert']
	});
}

const canFocus = (element: HTMLElement): boolean =>
	element.isConnected && !element.matches(':disabled, [hidden], [inert], [hidden] *, [inert] *');
