/** The CSS selector for unanswered questions. */
const QUESTION = '[data-question]';

interface Listener {
	makeRoom(): void;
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
		const box = question.getBoundingClientRect();
		const viewport = (question.closest('.scroll') ?? container).getBoundingClientRect();
		if (box.top < viewport.bottom && box.bottom > viewport.top) listener.makeRoom();
	}

	const scheduleCheck = (): void => void (frame ||= requestAnimationFrame(check));
	const changes = new MutationObserver(scheduleCheck);
	changes.observe(container, { childList: true, subtree: true, attributeFilter: ['data-question'] });
	const sizes = new ResizeObserver(scheduleCheck);
	sizes.observe(container);
	container.addEventListener('scroll', scheduleCheck, { capture: true });
	return {
		destroy() {
			changes.disconnect();
			sizes.disconnect();
			cancelAnimationFrame(frame);
		}
	};
}
