import type { Terminal } from '@xterm/xterm';
import { cursorRow, isPrompt, linesFrom, type PrintedLine } from './buffer-lines.ts';

/** Selects whole lines with Shift+↑ and Shift+↓, from the last one that was printed. Every other key ends it. */
export class LineSelection {
	/** Places in the list of lines: where it began, and where it has got to. */
	private range: { lines: PrintedLine[]; anchor: number; head: number } | undefined;

	constructor(private readonly terminal: Terminal) {}

	/** @returns the line that it has got to, '' if there's none */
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
