/** Maximum number of notes per world, so that a file full of unsupported settings can't flood the terminal. */
const NOTES_MAX = 500;
const LENGTH_MAX = 400;

/** Colours a note for the terminal. The page uses this colour to recognize the notes that it has to translate. */
export const inNoteColour = (text: string): string => `\x1b[36m${text}\x1b[39m`;

/**
 * Messages from Swarmlab itself to the learner, for example about a setting that isn't simulated. Notes from any
 * machine appear in the learner's current terminal. Each new note needs a translation in every language's notes.ts.
 */
export class Notes {
	/** True in a lesson, where a note must not distract from the text or reveal what the setup has broken. */
	isInLesson = false;
	private readonly shown = new Set<string>();
	private readonly listeners = new Set<(text: string) => void>();

	/**
	 * Shows a note, unless the same text has already been shown.
	 * @param text complete sentences, starting with "Swarmlab"
	 */
	show(text: string): void {
		// Truncate the text and strip control characters, because it can quote user input and is printed to a terminal.
		const plain = text.slice(0, LENGTH_MAX).replace(/\p{Cc}+/gu, ' ') + (text.length > LENGTH_MAX ? '…' : '');
		if (this.shown.has(plain) || this.shown.size >= NOTES_MAX) return;
		this.shown.add(plain);
		for (const listener of this.listeners) listener(plain);
	}

	/**
	 * Shows a note that a feature isn't simulated.
	 * @param what the feature, such as "nginx's directive limit_req"
	 */
	ignored(what: string): void {
		this.show(`Swarmlab doesn't simulate ${what}, so it has no effect here.`);
	}

	/** Returns all notes so far, oldest first. */
	all(): string[] {
		return [...this.shown];
	}

	listen(listener: (text: string) => void): void {
		this.listeners.add(listener);
	}
}
