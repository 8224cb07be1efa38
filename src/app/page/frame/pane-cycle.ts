import { flushSync } from 'svelte';
import type { AppState } from '../../state/app-state.svelte.ts';

// Where the focus goes in a pane. The first selector with a visible match counts.
/** What the lesson waits for: an answer, or else its next card. */
const NEXT_IN_LESSON = ['#lesson [data-question] [data-answers] button', '#lesson [data-next] button'];
const IN_DIAGRAM = ['#diagram .focus [role=toolbar]', '#diagram .focus[tabindex]', '#diagram'];

/** Returns a function that moves the focus on from the lesson to the diagram, to the terminal, and back to the lesson. */
export function paneCycle(app: AppState, hasTerminal: () => boolean): () => void {
	let lastInLesson: HTMLElement | undefined;
	addEventListener('focusin', ({ target }) => {
		if (target instanceof HTMLElement && target.closest('#lesson')) lastInLesson = target;
	});

	function takesFocus(element: HTMLElement | null | undefined): boolean {
		element?.focus();
		return !!element?.contains(document.activeElement);
	}
	const focusFirst = (selectors: string[]): boolean =>
		selectors.some((selector) => takesFocus(document.querySelector<HTMLElement>(selector)));

	/** One function per pane, which focuses it. It returns false if the page doesn't have that pane. */
	const panes = [
		(): boolean => {
			if (app.router.route.page === 'sandbox' && !document.getElementById('lesson')) return false;
			flushSync(() => app.workspace.showLesson());
			return focusFirst(NEXT_IN_LESSON) || takesFocus(lastInLesson) || focusFirst(['#lesson']);
		},
		(): boolean => {
			flushSync(() => app.workspace.showDiagram());
			return focusFirst(IN_DIAGRAM);
		},
		(): boolean => {
			if (hasTerminal()) app.openTerminal(app.session!.terminals.shown);
			return hasTerminal();
		}
	];

	return () => {
		const from = ['#lesson', '#diagram, #explanation, #time'].findIndex((pane) =>
			document.activeElement?.closest(pane)
		);
		// From the terminal or anywhere else, the lesson comes first.
		[1, 2, 3].some((by) => panes[(from + by) % panes.length]!());
	};
}
