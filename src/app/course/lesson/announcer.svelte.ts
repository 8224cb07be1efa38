/** How long an announcement stays in the live region. Screen readers pick it up much sooner. */
const RETAIN_MS = 10_000;

/** Collects a step's announcements for screen readers. */
export class Announcer {
	lines = $state.raw<readonly { text: string }[]>([]);
	/**
	 * True once the step has rendered. Earlier announcements are dropped, so that the initial content isn't read out as
	 * new.
	 */
	isEnabled = false;

	announce(text: string): void {
		const line = { text: text.replace(/\s+/g, ' ').trim() };
		if (!this.isEnabled || line.text === '') return;
		// Defer the update, so that a calling effect doesn't become dependent on `lines`.
		queueMicrotask(() => (this.lines = [...this.lines, line]));
		setTimeout(() => (this.lines = this.lines.filter((other) => other !== line)), RETAIN_MS);
	}

	announceElement(element: Element): void {
		this.announce(
			element.querySelector(':scope > * > button[aria-label], :scope > button[aria-label]')?.ariaLabel ??
				element.textContent
		);
	}

	/** Clears and disables announcements. Called when the step changes. */
	reset(): void {
		this.isEnabled = false;
		this.lines = [];
	}
}

/** Returns the text content of an HTML fragment. */
export function textContentOf(html: string): string {
	const template = document.createElement('template');
	template.innerHTML = html;
	return template.content.textContent;
}
