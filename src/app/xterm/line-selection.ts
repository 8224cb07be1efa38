import type { Terminal } from '@xterm/xterm';
import { cursorRow, isPrompt, linesFrom, type PrintedLine } from './buffer-lines.ts';

/**
 * Selects whole lines with Shift+↑ and Shift+↓, starting at the last line of output. Any other key clears the
 * selection.
 */
export class LineSelection {
	/** The selection. `anchor` (the fixed end) and `head` (the moving end) are indexes into `lines`. */
	private range: { lines: PrintedLine[]; anchor: number; head: number } | undefined;

	constructor(private readonly terminal: Terminal) {}

	/** Moves the selection's head by one line, and returns that line's text, or '' if there is none. */
	move(way: -1 | 1): string {
		const { terminal } = this;
		if (!terminal.hasSelection()) this.range = undefined;
		if (!this.range) {
			const lines = linesFrom(terminal, 0);
			const last = lines.length - (lines.length > 0 && isPrompt(lines.at(-1)!) ? 2 : 1);
			this.range = { lines, anchor: last, head: last };
		} else {
			this.range.head = Math.min(this.range.lines.length - 1, Math.max(0, this.range.head + way));
		}
		const { lines, anchor, head } = this.range;
		const line = lines[head];
		if (!line) return '';
		const first = lines[Math.min(anchor, head)]!.row;
		const next = lines[Math.max(anchor, head) + 1]?.row ?? cursorRow(terminal) + 1;
		terminal.selectLines(first, next - 1);
		const { viewportY } = terminal.buffer.active;
		if (line.row < viewportY) terminal.scrollToLine(line.row);
		else if (line.row >= viewportY + terminal.rows) terminal.scrollToLine(line.row - terminal.rows + 1);
		return line.text;
	}
}
