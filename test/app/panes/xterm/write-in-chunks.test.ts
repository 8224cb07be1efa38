import xterm from '@xterm/xterm';
import { expect, it, vi } from 'vitest';
import { linesFrom } from '../../../../src/app/panes/xterm/buffer-lines.ts';
import { writeInChunks } from '../../../../src/app/panes/xterm/write-in-chunks.ts';

it('a long text comes out the same, wherever its characters and colours are cut', async () => {
	// Its length is odd, so each place in it is cut at some time.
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
