import type { Terminal } from '@xterm/xterm';

/** A line as it was printed, however many rows it takes. */
export interface PrintedLine {
	text: string;
	/** First row, counted from the top of the buffer. */
	row: number;
}

/** The machines' prompt, with or without a command behind it. */
export const PROMPT = /^\S+@\S+ [$#]( |$)/;
export const isPrompt = ({ text }: PrintedLine): boolean => PROMPT.test(text);

/** Row of the cursor, counted from the top of the buffer. */
export function cursorRow({ buffer: { active } }: Terminal): number {
	return active.baseY + active.cursorY;
}

/** Lines from a row on, up to and with `last`, which is usually the one that has the cursor. */
export function linesFrom(terminal: Terminal, from: number, last = cursorRow(terminal)): PrintedLine[] {
	const buffer = terminal.buffer.active;
	const lines: PrintedLine[] = [];
	let first = Math.max(0, from);
	while (first > 0 && buffer.getLine(first)?.isWrapped) first--;
	for (let row = first; row <= last; row++) {
		const line = buffer.getLine(row);
		if (!line) break;
		// Beyond its end, the buffer still has rows from before a resize.
		const goesOn = row + 1 < buffer.length && buffer.getLine(row + 1)!.isWrapped;
		const text = line.translateToString(!goesOn);
		if (line.isWrapped && lines.length > 0) lines.at(-1)!.text += text;
		else lines.push({ text, row });
	}
	return lines;
}

/** What the last command has printed. */
export function lastOutput(lines: readonly PrintedLine[]): PrintedLine[] {
	const end = lines.length > 0 && isPrompt(lines.at(-1)!) ? lines.length - 1 : lines.length;
	return lines.slice(lines.slice(0, end).findLastIndex(isPrompt) + 1, end);
}
