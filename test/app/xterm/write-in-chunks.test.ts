import xterm from '@xterm/xterm';
import { expect, it, vi } from 'vitest';
import { linesFrom } from '../../../src/app/xterm/buffer-lines.ts';
import { writeInChunks } from '../../../src/app/xterm/write-in-chunks.ts';

it('long output renders the same wherever chunks split its characters and escape sequences', async () => {
	// The line's length is odd, so a chunk boundary eventually falls on every position in it.
	const line = '.\x1b[31m🐳\x1b[0m 中文\r\n';
	expect(line.length % 2).toBe(1);
	const text = line.repeat(1024);
	const terminal = new xterm.Terminal({ scrollback: 2000 });
	const write = vi.spyOn(terminal, 'write');
	await new Promise<void>((done) => writeInChunks(terminal, text, done));
	const lines = linesFrom(terminal, 0).map(({ text }) => text.trimEnd());
	expect(lines.filter((one) => one === '.🐳 中文')).toHaveLength(1024);
	expect(write.mock.calls).toHaveLength(line.length);
});
