import type { Pointed } from '../../simulation/session/pointing.ts';

/** Pixels that stay free around the mark. */
const MARGIN = 24;

/** Scrolls a diagram that's higher than its place to a task, or else to a machine. Nothing around it moves. */
export function scrollToMark(scroller: Element, { tasks, machines }: Pointed): void {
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
