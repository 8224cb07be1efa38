/** Milliseconds for which a sentence stays in the live region. Screen readers have taken it long before. */
const KEPT_MS = 10_000;

/** What screen readers are told about a step without asking. */
export class Voice {
	lines = $state.raw<readonly { text: string }[]>([]);
	/** The step has been drawn, so what appears from now on is news. */
	isListening = false;

	say(text: string): void {
		const line = { text: text.replace(/\s+/g, ' ').trim() };
		if (!this.isListening || line.text === '') return;
		// Not while an effect is running, which would then depend on the lines.
		queueMicrotask(() => (this.lines = [...this.lines, line]));
		setTimeout(() => (this.lines = this.lines.filter((other) => other !== line)), KEPT_MS);
	}

	read(element: Element): void {
		this.say(
			element.querySelector(':scope > * > button[aria-label], :scope > button[aria-label]')?.ariaLabel ??
				element.textContent
		);
	}

	/** What was said about one step isn't about the next. */
	forget(): void {
		this.isListening = false;
		this.lines = [];
	}
}

/** The words in a line of a lesson's HTML. */
export function wordsOf(html: string): string {
	const template = document.createElement('template');
	template.innerHTML = html;
	return template.content.textContent;
}
