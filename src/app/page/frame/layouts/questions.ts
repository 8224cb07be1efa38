/** The CSS selector for unanswered questions. */
const QUESTION = '[data-question]';

/** Describes how well a visible question fits into the lesson pane. */
export interface QuestionRoom {
	/** Returns true if all of the question's choices are visible. */
	isWhole(): boolean;
	/** Returns true if the pane is tall enough to show the whole question. */
	fits(): boolean;
}

interface Listener {
	/** Called when the learner scrolls the lesson or clicks on a question. */
	wentOn?(): void;
	makeRoom(question: QuestionRoom): void;
	answered(): void;
}

/**
 * A Svelte action for the lesson's container that requests more space whenever a question is visible. Otherwise,
 * learners might not notice that some choices are cut off.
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
