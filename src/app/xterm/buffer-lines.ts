import type { Terminal } from '@xterm/xterm';

/** A logical line of output, which may wrap over several rows. */
export interface PrintedLine {
	text: string;
	/** First row, counted from the top of the buffer. */
	row: number;
}

/** Matches a shell prompt at the start of a line. */
export const PROMPT = /^\S[^\s@]*@\S+ [$#]( |$)/;
export const isPrompt = ({ text }: PrintedLine): boolean => PROMPT.test(text);

/** Row of the cursor, counted from the top of the buffer. */
export function cursorRow({ buffer: { active } }: Terminal): number {
	return active.baseY + active.cursorY;
}

/** Returns the logical lines from row `from` to row `last`, inclusive. */
export function linesFrom(terminal: Terminal, from: number, last = cursorRow(terminal)): PrintedLine[] {
	const buffer = terminal.buffer.active;
	const lines: PrintedLine[] = [];
	let first = Math.max(0, from);
	while (first > 0 && buffer.getLine(first)?.isWrapped) first--;
	for (let row = first; row <= last; row++) {
		const line = buffer.getLine(row);
		if (!line) break;
		// Check the length, because `getLine` can return stale rows past the end after a resize.
		const goesOn = row + 1 < buffer.length && buffer.getLine(row + 1)!.isWrapped;
		const text = line.translateToString(!goesOn);
		if (line.isWrapped && lines.length > 0) lines.at(-1)!.text += text;
		else lines.push({ text, row });
	}
	return lines;
}

/** Returns the output of the last command. */
export function lastOutput(lines: readonly PrintedLine[]): PrintedLine[] {
	const end = lines.length > 0 && isPrompt(lines.at(-1)!) ? lines.length - 1 : lines.length;
	return lines.slice(lines.slice(0, end).findLastIndex(isPrompt) + 1, end);
}
