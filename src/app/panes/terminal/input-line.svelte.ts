import { CLEAR_LINE } from '../../simulation/session/terminals.svelte.ts';

/** Joins backslash-continued lines, because the field is too narrow for their layout. */
const joinContinuedLines = (command: string): string => command.replace(/(?:(?<!\s)\s+)?\\\n\s*/g, ' ');

/**
 * Keeps the phone's input field in sync with the shell's command line. Edits stay local until a key such as Tab or
 * Enter is pressed, so that the shell still provides history and completion.
 */
export class InputLine {
	text = $state('');
	/** The shell's command line, including keys that were sent but haven't been processed yet. */
	private sent = '';
	private hasPrompt = false;

	constructor(private readonly type: (keys: string) => void) {}

	/**
	 * Updates the field from the shell's line, unless the field has unsent edits.
	 * @param line the shell's line, or undefined if there's no prompt
	 */
	sync(line: string | undefined): void {
		const shown = joinContinuedLines(line ?? '');
		if (this.text === this.sent) this.text = shown;
		this.sent = shown;
		this.hasPrompt = line !== undefined;
	}

	/** Discards unsent edits. */
	discardEdits(): void {
		this.text = this.sent;
	}

	/**
	 * Sends a key that edits the line, such as Tab. If there's no prompt, clears the field, because the running program
	 * echoes its own input.
	 */
	edit(key: string): void {
		if (!this.hasPrompt) return this.end(key);
		this.send(key);
		this.sent = this.text;
	}

	/** Sends a key that ends the line, such as Enter, and clears the field. */
	end(key: string): void {
		this.send(key);
		this.text = this.sent = '';
	}

	private send(key: string): void {
		const { text, sent } = this;
		const change = text === sent ? '' : (sent === '' ? '' : CLEAR_LINE) + text;
		// Send the key separately in two cases. Multi-line text is sent as a paste, which mustn't include the key. And
		// grading treats a line that's replaced and submitted in one input as autoplay.
		const isApart = change.includes('\n') || (change.startsWith(CLEAR_LINE) && key === '\r');
		for (const keys of isApart ? [CLEAR_LINE, text, key] : [change + key]) if (keys) this.type(keys);
	}
}
