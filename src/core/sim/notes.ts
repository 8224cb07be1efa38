/** After so many, a file of nonsense has made its point. */
const NOTES_MAX = 500;
const LENGTH_MAX = 400;

/** Colours a note for a terminal. The page finds the notes to translate by this colour. */
export const inNoteColour = (text: string): string => `\x1b[36m${text}\x1b[39m`;

/**
 * What Swarmlab says in its own voice when a program goes on without something that it was given. A program on any machine
 * can have a note, and it's shown in the terminal where the learner is (`World.showNote`). The page translates it there, so a new
 * note needs a row in each language's notes.ts.
 */
export class Notes {
	private readonly told = new Set<string>();
	private readonly listeners = new Set<(text: string) => void>();

	/** @param text whole sentences that begin with "Swarmlab". Each text is only told once in a world. */
	tell(text: string): void {
		// It quotes what somebody wrote, and ends up in a terminal.
		const plain = text.slice(0, LENGTH_MAX).replace(/\p{Cc}+/gu, ' ') + (text.length > LENGTH_MAX ? '…' : '');
		if (this.told.has(plain) || this.told.size >= NOTES_MAX) return;
		this.told.add(plain);
		for (const listener of this.listeners) listener(plain);
	}

	/** @param what such as "nginx's directive limit_req" */
	ignored(what: string): void {
		this.tell(`Swarmlab doesn't simulate ${what}, so it has no effect here.`);
	}

	/** In the order in which they were told. */
	all(): string[] {
		return [...this.told];
	}

	listen(listener: (text: string) => void): void {
		this.listeners.add(listener);
	}
}
