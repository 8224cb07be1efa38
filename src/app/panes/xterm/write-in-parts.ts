import type { Terminal } from '@xterm/xterm';

/** Characters per write. xterm.js parses this many in a few milliseconds. */
const PART = 1024;

/**
 * Writes long text in chunks, because xterm.js only yields to other tasks between writes. It's safe to split characters
 * and escape sequences.
 * @param done called when all the text has been parsed
 */
export function writeInParts(terminal: Pick<Terminal, 'write'>, text: string, done: () => void): void {
	let at = 0;
	for (; text.length - at > PART; at += PART) terminal.write(text.slice(at, at + PART));
	terminal.write(text.slice(at), done);
}
