import type { Terminal } from '@xterm/xterm';

/** Characters per write. xterm.js parses this many in a few milliseconds. */
const CHUNK_SIZE = 1024;

/**
 * Writes long text in chunks, because xterm.js only yields to other tasks between writes. It's safe to split characters
 * and escape sequences.
 * @param done called when all the text has been parsed
 */
export function writeInChunks(terminal: Pick<Terminal, 'write'>, text: string, done: () => void): void {
	let at = 0;
	for (; text.length - at > CHUNK_SIZE; at += CHUNK_SIZE) terminal.write(text.slice(at, at + CHUNK_SIZE));
	terminal.write(text.slice(at), done);
}
