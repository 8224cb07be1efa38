import type { AppState } from '../state/app-state.svelte.ts';
import { keepEarlyTerminal } from '../../panes/xterm/early/take-over.ts';

/**
 * Mounts the page, and removes what index.html shows before it's there. A lesson's own page comes with the first step
 * (site/lesson-page.ts), which stays in view until the lesson has loaded.
 * @param mount if it throws, the outline is still there, and the script in index.html says what's wrong
 */
export function replaceOutline(place: Element, app: AppState, mount: () => void): void {
	const outline = [...place.querySelectorAll<HTMLElement>(':scope > *')];
	const scrolled = followScrolling(place);
	mount();
	/** Below the top bar there's a lesson, another page, or a message. */
	const isDrawn = (): boolean => place.querySelector(':scope > .page > :not(:first-child, [aria-busy])') !== null;
	const replace = (): void => {
		for (const element of outline) if (!app.walk.session || !keepEarlyTerminal(element)) element.remove();
		keepPlace(scrolled(), app);
	};
	if (isDrawn() || !outline.some((element) => element.matches('.first'))) return replace();
	// By this class, the script in index.html knows that the page hasn't started.
	for (const bar of place.querySelectorAll('.outline-bar')) bar.classList.remove('outline-bar');
	const observer = new MutationObserver(() => {
		if (!isDrawn()) return;
		observer.disconnect();
		replace();
	});
	observer.observe(place, { childList: true, subtree: true, attributeFilter: ['aria-busy'] });
}

/** @returns how far the first step is scrolled. Asking the browser later would lay out the new page in the task that has made it. */
function followScrolling(place: Element): () => number {
	let top = 0;
	for (const text of place.querySelectorAll('.first-text')) {
		top = Math.max(top, text.scrollTop);
		text.addEventListener('scroll', () => (top = text.scrollTop));
	}
	return () => top;
}

/** Whoever has begun to read goes on at the same place. */
function keepPlace(top: number, { walk: { session } }: AppState): void {
	const scroller = document.querySelector('#lesson .scroll');
	if (top === 0 || !scroller || !session) return;
	scroller.scrollTop = top;
	// The lesson scrolls there again when its machines have started.
	session.notes.scroll = top;
}
