import type { Terminal } from '@xterm/xterm';

/** Characters that xterm reads in a few milliseconds. */
const PART = 1024;

/**
 * xterm only lets other tasks in between two writes, so a long text is written in parts. It joins characters and escape
 * sequences that are cut in two.
 * @param done called when all of it has been read
 */
export function writeInParts(terminal: Pick<Terminal, 'write'>, text: string, done: () => void): void {
	let at = 0;
	for (; text.length - at > PART; at += PART) terminal.write(text.slice(at, at + PART));
	terminal.write(text.slice(at), done);
}
