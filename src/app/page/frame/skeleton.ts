import type { AppState } from '../../state/app-state.svelte.ts';
import { keepEarlyTerminal } from '../../xterm/early/take-over.ts';

/**
 * Mounts the app and removes the static skeleton of index.html. A prerendered first step (see site/lesson-page.ts)
 * stays visible until the lesson has loaded.
 * @param mount mounts the app. If it throws, the skeleton stays, and the script in index.html shows the error.
 */
export function replaceSkeleton(container: Element, app: AppState, mount: () => void): void {
	const skeleton = [...container.querySelectorAll<HTMLElement>(':scope > *')];
	const scrolled = trackScroll(container);
	mount();
	/** Returns true once the app has rendered content below the top bar. */
	const isDrawn = (): boolean => container.querySelector(':scope > .page > :not(:first-child, [aria-busy])') !== null;
	const replace = (): void => {
		for (const element of skeleton) if (!app.lessonNav.session || !keepEarlyTerminal(element)) element.remove();
		restoreScroll(scrolled(), app);
	};
	if (isDrawn() || !skeleton.some((element) => element.matches('.first'))) return replace();
	// Remove this class now, because the script in index.html takes it to mean that the app hasn't started.
	for (const bar of container.querySelectorAll('.outline-bar')) bar.classList.remove('outline-bar');
	const observer = new MutationObserver(() => {
		if (!isDrawn()) return;
		observer.disconnect();
		replace();
	});
	observer.observe(container, { childList: true, subtree: true, attributeFilter: ['aria-busy'] });
}

/**
 * Tracks the scroll position of the prerendered first step, and returns a getter for it. Reading `scrollTop` after
 * mounting would force a synchronous layout.
 */
function trackScroll(container: Element): () => number {
	let top = 0;
	for (const text of container.querySelectorAll('.first-text')) {
		top = Math.max(top, text.scrollTop);
		text.addEventListener('scroll', () => (top = text.scrollTop));
	}
	return () => top;
}

/** Restores the scroll position of the prerendered text in the mounted lesson. */
function restoreScroll(top: number, { lessonNav: { session } }: AppState): void {
	const scroller = document.querySelector('#lesson .scroll');
	if (top === 0 || !scroller || !session) return;
	scroller.scrollTop = top;
	// Save the position too, because the lesson restores it once its machines have started.
	session.notes.scroll = top;
}
