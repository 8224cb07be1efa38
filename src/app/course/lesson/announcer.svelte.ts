import { shortenTokens } from '../../simulation/session/spoken-lines.ts';
import { speech } from '../../ui/dom/speech.svelte.ts';

/** Passes a step's announcements on to screen readers. */
export class Announcer {
	/**
	 * True once the step has rendered. Earlier announcements are dropped, so that the initial content isn't read out as
	 * new.
	 */
	isEnabled = false;
	/** The parts of the step's completion that have been announced. They're shown anew after each further command. */
	readonly completions = new Set<'step' | 'ending'>();

	announce(text: string): void {
		if (this.isEnabled) speech.say(spokenText(text));
	}

	announceElement(element: Element): void {
		if (this.isEnabled) speech.say(spokenText(element));
	}

	/** Announces something that a command may have caused, after that command's result. */
	react(content: string | Element): void {
		if (this.isEnabled) speech.react(spokenText(content));
	}

	complete(part: 'step' | 'ending', content: string | Element): void {
		if (!this.completions.has(part)) this.react(content);
		this.completions.add(part);
	}

	/** Clears and disables announcements. Called when the step changes. */
	reset(): void {
		this.isEnabled = false;
		this.completions.clear();
		speech.dropReactions();
	}
}

export function spokenText(content: string | Element): string {
	if (typeof content === 'string') return shortenTokens(content.replace(/\s+/g, ' '));
	const button = content.querySelector(':scope > * > button[aria-label], :scope > button[aria-label]');
	if (button?.ariaLabel) return spokenText(button.ariaLabel);
	const copy = content.cloneNode(true) as Element;
	for (const unread of copy.querySelectorAll(
		'details:not([open]) > :not(summary), [aria-hidden=true], [hidden], [data-unspoken]'
	))
		unread.remove();
	// Headings, choices and the like have no punctuation, so each is a line of its own.
	for (const line of copy.querySelectorAll('h2, h3, p, li, dt, dd, [data-answers] > button, p > .button')) {
		line.prepend('\f');
		line.append('\f');
	}
	return copy.textContent
		.split('\f')
		.map(spokenText)
		.filter((line) => line.trim() !== '')
		.join('\n');
}

/** Returns the text content of an HTML fragment. */
export function textContentOf(html: string): string {
	const template = document.createElement('template');
	template.innerHTML = html;
	return template.content.textContent;
}
