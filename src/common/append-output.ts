/** The number of characters that are kept from each end of long output. */
const KEPT = 32_768;
/** Matches the end of a line, or of an update in Docker's progress display. The cursor is then below the output. */
const BREAK = /\n|\x1b\[\d+B/;

/** Appends to a command's raw terminal output. If it gets long, its middle is left out. */
export function appendOutput(before: string, added: string): string {
	const text = before + added;
	if (text.length <= 4 * KEPT) return text;
	const tail = text.slice(breakAfter(text, text.length - KEPT));
	// An extra line would displace the lines that a progress display redraws.
	return text.slice(0, breakAfter(text, KEPT)) + (/\x1b\[\d+A/.test(tail) ? '' : '…\r\n') + tail;
}

function breakAfter(text: string, from: number): number {
	const found = BREAK.exec(text.slice(from, from + KEPT / 2));
	return found ? from + found.index + found[0].length : from;
}
