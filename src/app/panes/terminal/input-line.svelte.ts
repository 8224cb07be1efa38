import { CLEAR_LINE } from '../../simulation/session/terminals.svelte.ts';

/** A command without the line breaks that only make it easier to read. A box of one line would drop them, but not their backslashes. */
export const inOneLine = (command: string): string => command.replace(/\s*\\\n\s*/g, ' ');

/**
 * A phone's input box, which shows the line at the shell's prompt. The shell only hears of changes when a key needs it to, so
 * history and completion are the shell's own, and their result can be edited in the box.
 */
export class InputLine {
	text = $state('');
	/** What the shell's line is, or will be once it has read what was sent. */
	private sent = '';
	private hasPrompt = false;

	constructor(private readonly type: (keys: string) => void) {}

	/** The shell's line has changed. What has been typed into the box since stays. @param line undefined: there's no prompt */
	follow(line: string | undefined): void {
		const shown = inOneLine(line ?? '');
		if (this.text === this.sent) this.text = shown;
		this.sent = shown;
		this.hasPrompt = line !== undefined;
	}

	/** Forgets what hasn't been sent. */
	drop(): void {
		this.text = this.sent;
	}

	/** Sends a key that changes the line, such as Tab. A program without a prompt shows the result by itself. */
	edit(key: string): void {
		if (!this.hasPrompt) return this.end(key);
		this.send(key);
		this.sent = this.text;
	}

	/** Sends a key after which the line is gone, such as Enter. */
	end(key: string): void {
		this.send(key);
		this.text = this.sent = '';
	}

	private send(key: string): void {
		const { text, sent } = this;
		const change = text === sent ? '' : (sent === '' ? '' : CLEAR_LINE) + text;
		// Several lines are pasted, and a key mustn't be a part of that.
		// And a line that's replaced and sent in one go would look as if the page had played it (core/grading/own-steps.ts).
		const isApart = change.includes('\n') || (change.startsWith(CLEAR_LINE) && key === '\r');
		for (const keys of isApart ? [CLEAR_LINE, text, key] : [change + key]) if (keys) this.type(keys);
	}
}
