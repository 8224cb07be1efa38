import type { Terminal } from '@xterm/xterm';
import { splitAtSizeMarks, type TerminalSize } from '../../core/shell/terminal/size-mark.ts';
import { LiveProgress } from './live-progress.ts';
import { resizeWithCursor } from './resize-with-cursor.ts';
import { withWrappedNotes } from './wrapped-notes.ts';
import { writeInChunks } from './write-in-chunks.ts';

/** Matches cursor movement and erase sequences, whose effect depends on the terminal's size. */
const NEEDS_SIZE = /\r(?![\r\n])|\x08|\x1b\[[\d;]*[@A-PSTXdfr]/;

/**
 * Erases the row before each prompt (detected by the bracketed paste sequence). Otherwise, if a long progress line has
 * wrapped into that row, xterm.js treats the prompt as its continuation.
 */
const withClearPrompts = (text: string): string => text.replaceAll('\x1b[?2004h', '\x1b[K$&');

/** Matches one line of Docker's progress display, with the sequences that move up to it and erase it. */
const PROGRESS_LINE = /(\x1b\[\d+A\x1b\[2K\r)([^\r\n\x1b]+)/g;

/**
 * Breaks long progress lines where the terminal would wrap them. Otherwise, widening the terminal joins their rows, and
 * the next redraw, which counts rows, erases the output above.
 */
const withBrokenProgress = (text: string, columns: number): string =>
	text.replace(
		PROGRESS_LINE,
		(_, start: string, line: string) => start + line.replace(new RegExp(`.{${columns}}(?=.)`, 'g'), '$&\r\n')
	);

/**
 * Serialises a terminal's writes and resizes. Replayed output may have been printed for a different terminal size, so
 * it's rendered at that size and then reflowed.
 */
export class SizedWriter {
	/** The widest that Swarmlab's notes may be, so that they stay in view when a table widens the terminal. */
	noteColumns = Infinity;
	/** The size that the terminal returns to after all output is written. */
	private targetSize: TerminalSize;
	/** The size from the latest size marker in the output. Output from real machines has no markers. */
	private printedFor: TerminalSize | undefined;
	/** The terminal's size after all queued resizes. */
	private planned: TerminalSize;
	/** Operations waiting for the current resize to finish. */
	private readonly waiting: (() => void)[] = [];
	private isResizing = false;
	/** Writes that xterm hasn't finished. */
	private undrawn = 0;
	private readonly progress = new LiveProgress(() => ({ ...this.planned, visibleColumns: this.noteColumns }));

	constructor(private readonly terminal: Terminal) {
		this.targetSize = this.planned = { columns: terminal.cols, rows: terminal.rows };
	}

	get size(): TerminalSize {
		return this.targetSize;
	}

	/** True during a resize, when writing directly to the terminal would overtake queued output. */
	get isBusy(): boolean {
		return this.isResizing;
	}

	/** Sets the terminal's size, and returns true if it changed. */
	resize(size: TerminalSize): boolean {
		if (isSame(size, this.targetSize)) return false;
		this.targetSize = size;
		this.queueResize(size, this.undrawn === 0);
		return true;
	}

	/** @param done called when the output has been written and the terminal's size is restored */
	write(output: string, done: () => void = () => {}): void {
		this.undrawn++;
		const drawn = (): void => {
			this.undrawn--;
			done();
		};
		const pieces = splitAtSizeMarks(output);
		for (const [i, { size, text }] of pieces.entries()) {
			this.printedFor = size ?? this.printedFor;
			if (this.printedFor && NEEDS_SIZE.test(text)) this.queueResize(this.printedFor);
			// In replayed output, the narrowest size is the container's. Wider ones may be for tables.
			this.noteColumns = Math.min(this.noteColumns, size?.columns ?? Infinity);
			const wrapped = withWrappedNotes(text, this.noteColumns);
			// `LiveProgress` only knows the simulated programs' escape sequences.
			const shown = withClearPrompts(
				this.printedFor ? this.progress.render(wrapped) : withBrokenProgress(wrapped, this.planned.columns)
			);
			if (i === pieces.length - 1 && isSame(this.planned, this.targetSize))
				return this.enqueue(() => writeInChunks(this.terminal, shown, drawn));
			if (shown !== '') this.enqueue(() => writeInChunks(this.terminal, shown, () => {}));
		}
		this.queueResize(this.targetSize);
		this.enqueue(() => this.terminal.write('', drawn));
	}

	/**
	 * Queues a resize after the pending writes.
	 * @param isDrawn true if there are no pending writes
	 */
	private queueResize(size: TerminalSize, isDrawn = false): void {
		if (isSame(size, this.planned)) return;
		const erased = this.progress.erase();
		this.planned = size;
		const resize = (): void =>
			resizeWithCursor(this.terminal, size, () => {
				this.isResizing = false;
				this.drain();
			});
		this.enqueue(() => {
			this.isResizing = true;
			if (isDrawn && erased === '') resize();
			else this.terminal.write(erased, resize);
		});
		const redrawn = this.progress.draw();
		if (redrawn !== '') this.enqueue(() => this.terminal.write(redrawn));
	}

	private enqueue(step: () => void): void {
		this.waiting.push(step);
		this.drain();
	}

	private drain(): void {
		while (!this.isResizing && this.waiting.length > 0) this.waiting.shift()!();
	}
}

const isSame = (a: TerminalSize, b: TerminalSize): boolean => a.columns === b.columns && a.rows === b.rows;
