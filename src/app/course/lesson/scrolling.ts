/** Margin, in pixels, around an element that is scrolled into view. */
const MARGIN = 12;

/** Height of the "more below" indicator, in pixels. */
const INDICATOR_HEIGHT = 26;

let pending: Element[] = [];
/** The elements most recently scrolled into view. Cleared when the learner interacts with the text. */
let shown: Element[] = [];

/**
 * Scrolls the step's text to reveal an element. Calls in the same frame are combined, and the topmost element takes
 * priority if they don't all fit.
 */
export function bringIntoView(element: Element): void {
	if (pending.push(element) > 1) return;
	requestAnimationFrame(() => {
		shown = pending.filter((one) => one.getClientRects().length > 0);
		pending = [];
		const scroller = shown[0]?.closest('.scroll');
		if (!scroller) return;
		const view = scroller.getBoundingClientRect();
		const boxes = shown.map((one) => one.getBoundingClientRect());
		const above = Math.min(...boxes.map(({ top }) => top)) - MARGIN - view.top;
		const below = Math.max(...boxes.map(({ bottom }) => bottom)) + MARGIN + INDICATOR_HEIGHT - view.bottom;
		scrollBy(scroller, Math.min(above, Math.max(0, below)));
	});
}

/** Scrolls a newly revealed block into view, while keeping the next action and any new prediction result visible. */
export function showNew(element: Element): void {
	const scroller = element.closest('.scroll');
	if (scroller?.hasAttribute('data-held')) return;
	const next = scroller && nextAction(scroller);
	const top = (one: Element): number => one.getBoundingClientRect().top;
	if (next && top(next) > top(scroller) && top(next) < top(element)) bringIntoView(next);
	shown.filter((one) => one.matches('[data-fresh]')).forEach(bringIntoView);
	bringIntoView(element);
}

/** Scrolls a prediction's answer into view. As far as there's room, the output that it pushes down stays in view, too. */
export function showAnswer(answer: Element): void {
	const isLater = (one: Element): boolean => !!(answer.compareDocumentPosition(one) & Node.DOCUMENT_POSITION_FOLLOWING);
	[answer, ...shown.filter(isLater)].forEach(bringIntoView);
}

/** Scrolls the most recently revealed elements back into view. Call this when the scroll area shrinks. */
export function keepInView(): void {
	if (pending.length === 0) shown.forEach(bringIntoView);
}

export function stopKeepingInView(): void {
	shown = [];
}

/** Returns the element for the learner's next action: a question, command, fault or file edit. */
export const nextAction = (within: Element): HTMLElement | null =>
	within.querySelector('.ask, [data-ahead] :is([data-question], [data-next]), .block[data-next]');

/** Returns true if the element is below the visible area, or only barely visible at its bottom edge. */
export const isBelow = (element: Element, scroller: Element): boolean =>
	element.getBoundingClientRect().top + 2 * INDICATOR_HEIGHT > scroller.getBoundingClientRect().bottom;

export function scrollBy(scroller: Element, top: number): void {
	const isMotionReduced = matchMedia('(prefers-reduced-motion: reduce)').matches;
	if (top !== 0) scroller.scrollBy({ top, behavior: isMotionReduced ? 'instant' : 'smooth' });
}

/** Scrolls by at most a page towards the hidden end of `element`. Returns false if that end is already visible. */
export function pageThrough(element: Element | null, by: -1 | 1): boolean {
	const scroller = element?.closest('.scroll');
	if (!element || !scroller) return false;
	const [view, box] = [scroller.getBoundingClientRect(), element.getBoundingClientRect()];
	const hidden = by > 0 ? box.bottom - view.bottom + INDICATOR_HEIGHT : view.top - box.top;
	if (hidden < MARGIN) return false;
	const before = scroller.scrollTop;
	stopKeepingInView();
	scroller.scrollBy({ top: by * Math.min(hidden + MARGIN, 0.8 * view.height), behavior: 'instant' });
	return Math.abs(scroller.scrollTop - before) >= 1;
}

/** Returns an unanswered question whose choices are cut off by the bottom of the scroll area. */
export function clippedQuestion(scroller: Element): Element | undefined {
	const { bottom } = scroller.getBoundingClientRect();
	return [...scroller.querySelectorAll('[data-question]')].find((question) => {
		const answers = question.querySelector('[data-answers]')?.getBoundingClientRect();
		return answers && question.getBoundingClientRect().top < bottom && answers.bottom > bottom;
	});
}
