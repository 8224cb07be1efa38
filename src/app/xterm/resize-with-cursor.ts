import type { Terminal } from '@xterm/xterm';
import type { TerminalSize } from '../../core/shell/terminal/size-mark.ts';
import { cursorRow } from './buffer-lines.ts';

/**
 * Resizes a terminal and keeps the cursor on the same character, which the shell relies on when it redraws its line.
 * xterm.js reflows the line, but leaves the cursor in its old column.
 * @param done called when it's safe to write again (synchronously if the cursor didn't have to move)
 */
export function resizeWithCursor(terminal: Terminal, { columns, rows }: TerminalSize, done: () => void): void {
	const buffer = terminal.buffer.active;
	const send = (text: string, then: () => void): void => (text === '' ? then() : terminal.write(text, then));
	if (buffer.type !== 'normal') {
		terminal.resize(columns, rows);
		return done();
	}
	const at = cursorRow(terminal);
	let first = at;
	while (first > 0 && buffer.getLine(first)?.isWrapped) first--;
	let last = at;
	while (last + 1 < buffer.length && buffer.getLine(last + 1)?.isWrapped) last++;
	const offset = (at - first) * terminal.cols + buffer.cursorX;
	const start = terminal.registerMarker(first - at);
	// Move to the line's last row first, because xterm.js drops rows below the cursor when it needs space.
	send(last > at ? `\x1b[${last - at}B` : '', () => {
		terminal.options.reflowCursorLine = true;
		terminal.resize(columns, rows);
		const sequence = start.isDisposed ? '' : cursorMoveTo(terminal, start.line - buffer.baseY, offset);
		start.dispose();
		send(sequence, done);
	});
}

/**
 * Returns the escape sequence that moves the cursor to an offset in a wrapped line.
 * @param first the line's first row on the screen
 */
function cursorMoveTo({ buffer: { active: buffer }, cols, rows }: Terminal, first: number, offset: number): string {
	const row = first + Math.floor(offset / cols);
	const column = offset % cols;
	if (row < 0 || (row === buffer.cursorY && column === buffer.cursorX)) return '';
	if (row < rows && (offset < cols || buffer.getLine(buffer.baseY + row)?.isWrapped)) return moveTo(row, column);
	if (column > 0 || row === 0) return '';
	// The line exactly fills its last row. Like the shell, write a space past the end to create the next row.
	const full = buffer.getLine(buffer.baseY + row - 1)!;
	const from = full.getCell(cols - 1)?.getWidth() === 0 ? cols - 2 : cols - 1;
	return `${moveTo(row - 1, from)}${full.translateToString(false, from, cols)} \r`;
}

const moveTo = (row: number, column: number): string => `\x1b[${row + 1};${column + 1}H`;
