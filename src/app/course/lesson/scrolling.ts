/** Pixels that stay free around what's brought into view. */
const MARGIN = 12;

let wanted: Element[] = [];

/**
 * Scrolls a step's text until something that has just appeared is in view. What appears in the same frame is shown together,
 * and if that doesn't fit, from its beginning.
 */
export function bringIntoView(element: Element): void {
	if (wanted.push(element) > 1) return;
	requestAnimationFrame(() => {
		const shown = wanted.filter((one) => one.getClientRects().length > 0);
		wanted = [];
		const scroller = shown[0]?.closest('.scroll');
		if (!scroller) return;
		const view = scroller.getBoundingClientRect();
		const boxes = shown.map((one) => one.getBoundingClientRect());
		const above = Math.min(...boxes.map(({ top }) => top)) - MARGIN - view.top;
		const below = Math.max(...boxes.map(({ bottom }) => bottom)) + MARGIN - view.bottom;
		scrollBy(scroller, Math.min(above, Math.max(0, below)));
	});
}

export function scrollBy(scroller: Element, top: number): void {
	const isCalm = matchMedia('(prefers-reduced-motion: reduce)').matches;
	if (top !== 0) scroller.scrollBy({ top, behavior: isCalm ? 'instant' : 'smooth' });
}

/** The open question whose answers go on below the lower edge, if its beginning is in view. */
export function cutQuestion(scroller: Element): Element | undefined {
	const { bottom } = scroller.getBoundingClientRect();
	return [...scroller.querySelectorAll('[data-question]')].find((question) => {
		const answers = question.querySelector('[data-answers]')?.getBoundingClientRect();
		return answers && question.getBoundingClientRect().top < bottom && answers.bottom > bottom;
	});
}
