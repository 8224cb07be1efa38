import type { IMarker, Terminal } from '@xterm/xterm';
import { cursorRow, isPrompt, linesFrom } from './buffer-lines.ts';

/** Debounce before new output is announced, in real ms, so that a command's output is read in one piece. */
const QUIET_MS = 400;
/** Maximum lines per announcement, because listeners can't skip ahead. The rest can be read in the terminal. */
const MAX_LINES = 25;

/**
 * Announces terminal output to screen readers. xterm's built-in support stops after 20 lines until a key is pressed in
 * the terminal, which doesn't happen when a lesson's button runs the command.
 */
export class OutputAnnouncer {
	/** Marks the first row that hasn't been announced. */
	private unread: IMarker | undefined;
	private timer: ReturnType<typeof setTimeout> | undefined;

	constructor(
		private readonly terminal: Terminal,
		/** Announces text. `more` is the number of omitted lines. */
		private readonly say: (text: string, more: number) => void
	) {}

	/** Schedules an announcement of new output. */
	printed(): void {
		clearTimeout(this.timer);
		this.timer = setTimeout(() => this.read(), QUIET_MS);
	}

	/** Marks all output so far as announced. */
	skip(): void {
		clearTimeout(this.timer);
		this.unread?.dispose();
		this.unread = this.terminal.registerMarker(0);
	}

	/** Announces the command line after completion or history has changed it. */
	line(): void {
		setTimeout(() => this.say(linesFrom(this.terminal, cursorRow(this.terminal)).at(-1)?.text ?? '', 0), QUIET_MS / 2);
	}

	private read(): void {
		const from = this.unread?.line ?? -1;
		this.unread?.dispose();
		this.unread = this.terminal.registerMarker(0);
		// If the marker was cleared or scrolled out of the buffer, start at the top of the screen.
		const lines = linesFrom(this.terminal, from < 0 ? this.terminal.buffer.active.baseY : from)
			.filter((line) => !isPrompt(line) && line.text.trim() !== '')
			.map(({ text }) => text.trim());
		if (lines.length > 0) this.say(lines.slice(0, MAX_LINES).join('\n'), Math.max(0, lines.length - MAX_LINES));
	}
}
