import type { IMarker, Terminal } from '@xterm/xterm';
import { cursorRow, isPrompt, linesFrom } from './buffer-lines.ts';

/** Real milliseconds without output after which it's read out, so that a command's output is read as a whole. */
const QUIET_MS = 400;
/** A screen reader can't be asked to skip; the rest can be read in the terminal. */
const MOST_LINES = 25;

/**
 * Says what a terminal prints. xterm can do that too, but stops after 20 lines until a key is pressed in the terminal, and
 * commands of a lesson are run by pressing a key elsewhere.
 */
export class Spoken {
	/** Stands on the first row that hasn't been read out. */
	private unread: IMarker | undefined;
	private timer: ReturnType<typeof setTimeout> | undefined;

	constructor(
		private readonly terminal: Terminal,
		/** @param more lines that were left out */
		private readonly say: (text: string, more: number) => void
	) {}

	/** Something was printed. */
	printed(): void {
		clearTimeout(this.timer);
		this.timer = setTimeout(() => this.read(), QUIET_MS);
	}

	/** Everything up to here is known. */
	skip(): void {
		clearTimeout(this.timer);
		this.unread?.dispose();
		this.unread = this.terminal.registerMarker(0);
	}

	/** Tab and the arrows put text into the line that nobody typed. */
	line(): void {
		setTimeout(() => this.say(linesFrom(this.terminal, cursorRow(this.terminal)).at(-1)?.text ?? '', 0), QUIET_MS / 2);
	}

	private read(): void {
		const from = this.unread?.line ?? -1;
		this.unread?.dispose();
		this.unread = this.terminal.registerMarker(0);
		// Cleared or scrolled away: what's on the screen is what there is.
		const lines = linesFrom(this.terminal, from < 0 ? this.terminal.buffer.active.baseY : from)
			.filter((line) => !isPrompt(line) && line.text.trim() !== '')
			.map(({ text }) => text.trim());
		if (lines.length > 0) this.say(lines.slice(0, MOST_LINES).join('\n'), Math.max(0, lines.length - MOST_LINES));
	}
}
