import type { Highlights } from '../../simulation/session/highlights.ts';

/** Margin to leave around the element that is scrolled into view, in px. */
const MARGIN = 24;

/**
 * Scrolls the diagram to the first of the given tasks or, if none is drawn, to the first of the given machines. The
 * rest of the page doesn't scroll.
 */
export function scrollToMark(scroller: Element, { tasks, machines }: Highlights): void {
	const marks = [...scroller.querySelectorAll<SVGElement>('[data-mark]')];
	const mark =
		marks.find(({ dataset }) => tasks.has(dataset['task'] ?? '')) ??
		marks.find(({ dataset }) => machines.has(dataset['machine'] ?? ''));
	if (!mark) return;
	const view = scroller.getBoundingClientRect();
	const { top, bottom } = mark.getBoundingClientRect();
	if (top < view.top || bottom > view.bottom)
		scroller.scrollTop += Math.min(top - MARGIN - view.top, Math.max(0, bottom + MARGIN - view.bottom));
}
