/** The CSS selector for unanswered questions. */
const QUESTION = '[data-question]';

/** Describes how well a visible question fits into the lesson pane. */
export interface QuestionFit {
	/** Returns true if all of the question's choices are visible. */
	isWhole(): boolean;
	/** Returns true if the pane is tall enough to show the whole question. */
	fits(): boolean;
}

interface Listener {
	/** Called when the learner scrolls the lesson or clicks on a question. */
	wentOn?(): void;
	makeRoom(question: QuestionFit): void;
	answered(): void;
}

/**
 * A Svelte action for the lesson's container that requests more space whenever a question is visible. Otherwise,
 * learners might not notice that some choices are cut off.
 */
export function watchQuestions(container: HTMLElement, listener: Listener) {
	let hadQuestion = false;
	let frame = 0;

	function check(): void {
		frame = 0;
		const question = container.querySelector(QUESTION);
		if (hadQuestion && !question) listener.answered();
		hadQuestion = question !== null;
		if (!question) return;
		const box = (): DOMRect => question.getBoundingClientRect();
		const viewport = (): DOMRect => (question.closest('.scroll') ?? container).getBoundingClientRect();
		if (box().top >= viewport().bottom || box().bottom <= viewport().top) return;
		listener.makeRoom({
			isWhole: () => box().bottom <= viewport().bottom,
			fits: () => box().height <= viewport().height
		});
	}

	const scheduleCheck = (): void => void (frame ||= requestAnimationFrame(check));
	const changes = new MutationObserver(scheduleCheck);
	changes.observe(container, { childList: true, subtree: true, attributeFilter: ['data-question'] });
	const sizes = new ResizeObserver(scheduleCheck);
	sizes.observe(container);
	container.addEventListener('scroll', scheduleCheck, { capture: true });
	function onInteraction({ type, target }: Event): void {
		if (type === 'click' && !(target as Element).closest(`${QUESTION}, .more-below`)) return;
		listener.wentOn?.();
		scheduleCheck();
	}
	for (const type of ['click', 'wheel', 'touchmove'])
		container.addEventListener(type, onInteraction, { passive: true, capture: true });
	return {
		destroy() {
			changes.disconnect();
			sizes.disconnect();
			cancelAnimationFrame(frame);
		}
	};
}
