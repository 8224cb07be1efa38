/** Pixels that stay free around what's brought into view. */
const MARGIN = 12;

/** Pixels of the bar that says what's below. */
const BAR = 26;

let wanted: Element[] = [];
/** What was brought into view last, until the learner does something in the text. */
let shown: Element[] = [];

/**
 * Scrolls a step's text until something that has just appeared is in view. What appears in the same frame is shown together,
 * and if that doesn't fit, from its beginning.
 */
export function bringIntoView(element: Element): void {
	if (wanted.push(element) > 1) return;
	requestAnimationFrame(() => {
		shown = wanted.filter((one) => one.getClientRects().length > 0);
		wanted = [];
		const scroller = shown[0]?.closest('.scroll');
		if (!scroller) return;
		const view = scroller.getBoundingClientRect();
		const boxes = shown.map((one) => one.getBoundingClientRect());
		const above = Math.min(...boxes.map(({ top }) => top)) - MARGIN - view.top;
		const below = Math.max(...boxes.map(({ bottom }) => bottom)) + MARGIN + BAR - view.bottom;
		scrollBy(scroller, Math.min(above, Math.max(0, below)));
	});
}

/** Shows a new part of the step, as far as that doesn't push a new verdict or the next thing to do out at the top. */
export function showNew(element: Element): void {
	const scroller = element.closest('.scroll');
	const next = scroller && nextAction(scroller);
	const top = (one: Element): number => one.getBoundingClientRect().top;
	if (next && top(next) > top(scroller) && top(next) < top(element)) bringIntoView(next);
	shown.filter((one) => one.matches('[data-ahead]:has(.kept)')).forEach(bringIntoView);
	bringIntoView(element);
}

/** The text has less room now, because a goal's reason or a terminal has appeared below it. */
export function keepInView(): void {
	if (wanted.length === 0) shown.forEach(bringIntoView);
}

export function letGo(): void {
	shown = [];
}

/** The question, command, fault or change that comes next. */
export const nextAction = (within: Element): HTMLElement | null =>
	within.querySelector('.ask, [data-ahead] :is([data-question], [data-next]), .block[data-next]');

/** Whether too little of it is above the lower edge to see what it is. */
export const isBelow = (element: Element, scroller: Element): boolean =>
	element.getBoundingClientRect().top + 2 * BAR > scroller.getBoundingClientRect().bottom;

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
