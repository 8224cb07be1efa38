import type { Terminal } from '@xterm/xterm';
import { splitAtSizeMarks, type TerminalSize } from '../../../core/shell/terminal/size-mark.ts';
import { resizeWithCursor } from './resize-with-cursor.ts';
import { writeInParts } from './write-in-parts.ts';

/** Moves the cursor or erases something. All other text comes out right at any size. */
const NEEDS_SIZE = /\r(?![\r\n])|\x08|\x1b\[[\d;]*[@A-PSTXdfr]/;

/**
 * A line of progress that's too long runs over into the row where the next prompt goes. Unless that row is erased, xterm takes
 * the prompt for the end of that line. A prompt begins by asking for marks around pastes.
 */
const withClearPrompts = (text: string): string => text.replaceAll('\x1b[?2004h', '\x1b[K$&');

/**
 * Writes to a terminal, and gives it its size. Output can be for another size than the terminal has now: after a reload, in
 * somebody's link or in the past. It's drawn at the size that it was printed for, and then wrapped anew.
 */
export class SizedWriter {
	/** The size that the terminal has whenever everything is drawn. */
	private own: TerminalSize;
	/** What the last mark in the output said. A real machine's output has none. */
	private printedFor: TerminalSize | undefined;
	/** The size that the next text would be drawn at. */
	private planned: TerminalSize;
	/** What has to wait until the terminal has another size. */
	private readonly waiting: (() => void)[] = [];
	private isResizing = false;
	/** Writes that xterm hasn't finished. */
	private undrawn = 0;

	constructor(private readonly terminal: Terminal) {
		this.own = this.planned = { columns: terminal.cols, rows: terminal.rows };
	}

	get size(): TerminalSize {
		return this.own;
	}

	/** Whether anything that's written past this class would come too early. */
	get isBusy(): boolean {
		return this.isResizing;
	}

	/** @returns whether it's another size */
	resize(size: TerminalSize): boolean {
		if (isSame(size, this.own)) return false;
		this.own = size;
		this.plan(size, this.undrawn === 0);
		return true;
	}

	/** @param done called when all of it is drawn, and the terminal has its own size again */
	write(output: string, done: () => void = () => {}): void {
		this.undrawn++;
		const drawn = (): void => {
			this.undrawn--;
			done();
		};
		const pieces = splitAtSizeMarks(output);
		for (const [i, { size, text }] of pieces.entries()) {
			this.printedFor = size ?? this.printedFor;
			if (this.printedFor && NEEDS_SIZE.test(text)) this.plan(this.printedFor);
			if (i === pieces.length - 1 && isSame(this.planned, this.own))
				return this.inTurn(() => writeInParts(this.terminal, withClearPrompts(text), drawn));
			if (text !== '') this.inTurn(() => writeInParts(this.terminal, withClearPrompts(text), () => {}));
		}
		this.plan(this.own);
		this.inTurn(() => this.terminal.write('', drawn));
	}

	/** Resizes the terminal once everything before is drawn. @param isDrawn it is already */
	private plan(size: TerminalSize, isDrawn = false): void {
		if (isSame(size, this.planned)) return;
		this.planned = size;
		const resize = (): void =>
			resizeWithCursor(this.terminal, size, () => {
				this.isResizing = false;
				this.goOn();
			});
		this.inTurn(() => {
			this.isResizing = true;
			if (isDrawn) resize();
			else this.terminal.write('', resize);
		});
	}

	private inTurn(step: () => void): void {
		this.waiting.push(step);
		this.goOn();
	}

	private goOn(): void {
		while (!this.isResizing && this.waiting.length > 0) this.waiting.shift()!();
	}
}

const isSame = (a: TerminalSize, b: TerminalSize): boolean => a.columns === b.columns && a.rows === b.rows;
