/**
 * Keeps keyboard users in place when the element they're on disappears or is disabled, such as the mark of a task that has
 * ended or a button that works only once. Browsers drop the focus then. This moves it to the closest element around that can
 * take it, else to the lesson or the page's main part.
 */
export function keepFocus(): void {
	/** The focused element, followed by its ancestors. */
	let path: HTMLElement[] = [];
	const isLost = (): boolean => {
		const at = document.activeElement;
		// Firefox leaves the focus on a disabled button, which then swallows every key.
		return path.length > 0 && (at === document.body || (at === path[0] && !canFocus(path[0])));
	};
	/** Somebody clicked beside everything, or a script took the focus away: that's no loss. */
	const forget = (): void => {
		if (isLost() && canFocus(path[0]!)) path = [];
	};
	document.addEventListener('focusin', ({ target }) => {
		path = [];
		for (let at = target as HTMLElement | null; at; at = at.parentElement) path.push(at);
	});
	// Chromium also sends this when it removes the element, so wait until that's done to tell the difference.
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
