import { inNoteColour } from '../../sim/notes.ts';
import type { Scope } from '../../sim/scope.ts';

/** If a program hasn't moved the cursor up for this long, we assume that it prints line by line and doesn't redraw. */
const CURSOR_IDLE_MS = 1500;
const MOVES_CURSOR = /\x1b\[[\d;]*[AFH]/;
const SEQUENCES = /\x1b\[[\d;?]*[A-Za-z]/g;
/** Number of trailing characters to search for the last printed character, which escape sequences may follow. */
const TAIL_LENGTH = 64;
/** Escape sequence that enters (with suffix `h`) or leaves (`l`) the alternate screen, which nano and watch use. */
const ALTERNATE_SCREEN = '\x1b[?1049';

/** The terminal operations that an Announcer uses. */
interface Screen {
	show(text: string): void;
	/** Returns false while a program such as `docker exec -it` has the terminal in raw mode. */
	isCanonical(): boolean;
}

/**
 * Prints Swarmlab's own messages on a terminal without disturbing other output. A message appears above the prompt, or
 * between two lines of a running command's output.
 */
export class Announcer {
	/** Prints text above the prompt. Only set while the line editor is reading a line. */
	abovePrompt: ((text: string) => void) | undefined;
	private pending = '';
	private isAtLineStart = true;
	private isAlternateScreen = false;
	private hasMoved = false;
	private isWatching = false;

	constructor(
		private readonly scope: Scope,
		private readonly screen: Screen
	) {}

	announce(line: string): void {
		this.pending += `${inNoteColour(line)}\r\n`;
		if (this.abovePrompt) this.abovePrompt(this.take());
		else this.watch();
	}

	/**
	 * Tracks the cursor and screen state from outgoing text, and returns the text to display. In raw mode, pending
	 * messages are inserted after the last complete line.
	 */
	processOutput(text: string): string {
		const last = text.slice(-TAIL_LENGTH).replace(SEQUENCES, '').at(-1);
		if (last !== undefined) this.isAtLineStart = last === '\n' || last === '\r';
		if (this.isWatching) this.hasMoved ||= MOVES_CURSOR.test(text);
		const switched = text.lastIndexOf(ALTERNATE_SCREEN);
		if (switched >= 0) this.isAlternateScreen = text[switched + ALTERNATE_SCREEN.length] === 'h';
		if (this.pending === '' || this.isAlternateScreen || this.screen.isCanonical()) return text;
		const end = text.lastIndexOf('\n') + 1;
		return end === 0 ? text : text.slice(0, end) + this.take() + text.slice(end);
	}

	/** Prints the pending messages, starting on a new line. */
	flush(): void {
		if (this.pending !== '') this.screen.show(`${this.isAtLineStart ? '' : '\r\n'}${this.take()}`);
	}

	private take(): string {
		const text = this.pending;
		this.pending = '';
		return text;
	}

	private watch(): void {
		if (this.isWatching) return;
		this.isWatching = true;
		this.hasMoved = false;
		this.scope.after(CURSOR_IDLE_MS, () => {
			this.isWatching = false;
			if (this.isAtLineStart && !this.hasMoved && !this.isAlternateScreen) this.flush();
			else if (this.pending !== '') this.watch();
		});
	}
}
