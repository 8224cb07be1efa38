/** A question that hasn't been answered. */
const QUESTION = '[data-question]';

/** How a question in view gets on with the room that the lesson has. */
export interface QuestionRoom {
	/** All its answers are in view. */
	isWhole(): boolean;
	/** They can be scrolled into view together. */
	fits(): boolean;
}

interface Listener {
	/** The learner scrolls the text, or turns to a question. */
	wentOn?(): void;
	makeRoom(question: QuestionRoom): void;
	answered(): void;
}

/**
 * For `use:`, on what holds the lesson. The first few answers of a question would look like all of them, so it asks for room
 * whenever a question is in view.
 */
export function watchQuestions(place: HTMLElement, listener: Listener) {
	let hadQuestion = false;
	let frame = 0;

	function look(): void {
		frame = 0;
		const question = place.querySelector(QUESTION);
		if (hadQuestion && !question) listener.answered();
		hadQuestion = question !== null;
		if (!question) return;
		const box = (): DOMRect => question.getBoundingClientRect();
		const room = (): DOMRect => (question.closest('.scroll') ?? place).getBoundingClientRect();
		if (box().top >= room().bottom || box().bottom <= room().top) return;
		listener.makeRoom({ isWhole: () => box().bottom <= room().bottom, fits: () => box().height <= room().height });
	}

	const lookSoon = (): void => void (frame ||= requestAnimationFrame(look));
	const changes = new MutationObserver(lookSoon);
	changes.observe(place, { childList: true, subtree: true, attributeFilter: ['data-question'] });
	const sizes = new ResizeObserver(lookSoon);
	sizes.observe(place);
	place.addEventListener('scroll', lookSoon, { capture: true });
	function goOn({ type, target }: Event): void {
		if (type === 'click' && !(target as Element).closest(`${QUESTION}, .more-below`)) return;
		listener.wentOn?.();
		lookSoon();
	}
	for (const type of ['click', 'wheel', 'touchmove'])
		place.addEventListener(type, goOn, { passive: true, capture: true });
	return {
		destroy() {
			changes.disconnect();
			sizes.disconnect();
			cancelAnimationFrame(frame);
		}
	};
}
