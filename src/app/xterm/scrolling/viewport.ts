import type { Terminal } from '@xterm/xterm';
import { cursorRow, PROMPT } from '../buffer-lines.ts';
import type { ViewportState, ScrollDirection } from './viewport-state.ts';
import { WIDE } from './tables.ts';
import { WideRows } from './wide-rows.ts';

/** Scrollbar width in pixels. xterm.js reads it from the `overviewRuler` option. */
export const SCROLLBAR = 10;
/** How many rows of scrollback to search for tables and prompts. */
export const LOOK_BACK = 200;
/** An impossible `scrollLeft` value, which turns off automatic horizontal scrolling. */
const NOT_FOLLOWED = -1;
/** Limits scroll retries, because each attempt triggers a render and therefore another attempt. */
const MAX_SCROLL_ATTEMPTS = 5;

/** Manages a terminal's scroll position. xterm.js scrolls vertically, and its container scrolls horizontally. */
export class Viewport {
	/**
	 * The last `scrollLeft` that we set automatically, used to detect manual scrolling. Undefined forces the next
	 * automatic scroll.
	 */
	private followed: number | undefined;
	/** The output that the lesson quotes. Set when a command finishes, and cleared by the next keystroke. */
	private quotes: readonly string[] | undefined;
	/** The row to keep at the top until the learner scrolls. Infinity means scroll to the bottom. */
	private wantedRow: number | undefined;
	private tries = 0;
	private readonly watchers = new Set<(state: ViewportState) => void>();

	constructor(private readonly terminal: Terminal) {
		terminal.onRender(() => {
			this.holdRow();
			this.followCursor();
			this.notify();
		});
	}

	/** Adds event listeners. Call this once the terminal is in the DOM. */
	open(element: HTMLElement): void {
		this.watchReturn(element);
		for (const type of ['wheel', 'pointerdown', 'keydown', 'focusin'])
			element.addEventListener(type, () => (this.wantedRow = undefined), { capture: true, passive: true });
		// Pinned lines around a table are an overlay and can't be selected. When one is clicked, scroll back to the real
		// text.
		element.addEventListener('pointerdown', ({ pointerType, clientY }) => {
			if (pointerType !== 'mouse' || !this.isAtResult) return;
			const { pinned, pinnedAroundTable } = this.wideRows(this.scrollContainer!);
			const row = Math.floor((clientY - element.getBoundingClientRect().top) / this.cell.height);
			if (pinned[row] === pinnedAroundTable[row]) return;
			this.quotes = undefined;
			this.followCursor();
		});
		element.addEventListener(
			'wheel',
			(event) => {
				const isSideways = event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY);
				// Hide horizontal wheel events from xterm.js, so that the browser scrolls the container.
				if (isSideways && this.scrollContainer) event.stopPropagation();
			},
			{ capture: true, passive: true }
		);
	}

	/**
	 * Works around an xterm.js bug: after a resize while off-screen, the scrollbar keeps its old height and some rows are
	 * unreachable. Resizing again once visible fixes it.
	 */
	private watchReturn(element: HTMLElement): void {
		const { terminal } = this;
		let rowsBefore = terminal.rows;
		const observer = new IntersectionObserver((entries) => {
			const { cols, rows } = terminal;
			if (entries.at(-1)!.isIntersecting && rows !== rowsBefore) {
				terminal.resize(cols, rows + 1);
				terminal.resize(cols, rows);
				this.tries = 0;
			}
			rowsBefore = rows;
		});
		terminal.loadAddon({ activate: () => observer.observe(element), dispose: () => observer.disconnect() });
	}

	/** Sets the element's width to the given number of columns, or to the container's width if undefined. */
	setWidth(columns: number | undefined): void {
		const { style } = this.terminal.element!;
		const wanted = columns === undefined ? '' : `${Math.ceil(this.cell.width * columns) + SCROLLBAR}px`;
		if (style.width !== wanted) style.width = wanted;
	}

	/** Scrolls to the cursor, and follows it until the learner scrolls manually. */
	showCursor(): void {
		this.followed = this.quotes = undefined;
		this.showRow(Infinity);
		this.followCursor();
	}

	showRow(row: number): void {
		this.wantedRow = row;
		this.tries = 0;
		this.holdRow();
	}

	/**
	 * Scrolls to `wantedRow`. This may take retries, because xterm's scrollbar can be out of sync with its rows after a
	 * resize.
	 */
	private holdRow(): void {
		const { terminal, wantedRow } = this;
		const { viewportY, baseY } = terminal.buffer.active;
		const row = Math.min(wantedRow ?? viewportY, baseY);
		if (row === viewportY) this.tries = 0;
		else if (this.tries++ < MAX_SCROLL_ATTEMPTS) {
			// Scroll by one line first, which resynchronises xterm's scrollbar.
			terminal.scrollLines(-1);
			terminal.scrollToLine(row);
		}
	}

	/** Scrolls to the important columns if the finished command printed a wide table. */
	showResult(quotes: readonly string[]): void {
		this.quotes = quotes;
		this.followCursor();
	}

	/** True if the view was scrolled automatically to a table's columns, and the learner hasn't scrolled since. */
	private get isAtResult(): boolean {
		return this.quotes !== undefined && Boolean(this.followed) && this.followed === this.scrollContainer?.scrollLeft;
	}

	/**
	 * Scrolls by a page, or to the next table column. Returns false for left and right if the terminal fits its
	 * container.
	 */
	scroll(direction: ScrollDirection): boolean {
		const { terminal, scrollContainer: widePlace } = this;
		this.wantedRow = undefined;
		if (direction === 'down') terminal.scrollPages(1);
		else if (direction === 'up') terminal.scrollLines(-Math.min(this.above, terminal.rows - 1));
		else if (widePlace) {
			const { next, previous } = this.wideRows(widePlace);
			widePlace.scrollLeft = Math.round((direction === 'right' ? next : previous) * this.cell.width);
			this.followed = NOT_FOLLOWED;
		} else return false;
		return true;
	}

	/** Calls `watcher` now and after every render or scroll. Returns an unsubscribe function. */
	watch(container: HTMLElement, watcher: (state: ViewportState) => void): () => void {
		const notify = (): void => this.notify();
		container.addEventListener('scroll', notify);
		this.watchers.add(watcher);
		// The container is new, so restart automatic scrolling.
		this.followed = undefined;
		this.followCursor();
		notify();
		return () => {
			container.removeEventListener('scroll', notify);
			this.watchers.delete(watcher);
		};
	}

	notify(): void {
		if (this.watchers.size === 0 || !this.terminal.element) return;
		const { state } = this;
		for (const watcher of this.watchers) watcher(state);
	}

	private get state(): ViewportState {
		const { terminal, scrollContainer: container } = this;
		const { viewportY } = terminal.buffer.active;
		const wide = container && this.wideRows(container);
		const toCursor = cursorRow(terminal) - viewportY + 1;
		let used = terminal.rows;
		while (used > toCursor && this.row(viewportY + used - 1) === '') used--;
		return {
			rowHeight: this.cell.height,
			rows: terminal.rows,
			used,
			above: this.above,
			below: Math.max(0, toCursor - terminal.rows),
			clipped: wide?.clipped ?? [],
			hidden: wide?.hidden.map(({ name }) => name) ?? [],
			overflow: container ? container.scrollWidth - container.clientWidth - container.scrollLeft : 0,
			isScrolled: (container?.scrollLeft ?? 0) > 4,
			pinned: (this.isAtResult ? wide?.pinnedAroundTable : wide?.pinned) ?? []
		};
	}

	/**
	 * The number of rows of the last command's output above the viewport. 0 unless the view is scrolled to the bottom.
	 */
	private get above(): number {
		const { viewportY, baseY } = this.terminal.buffer.active;
		if (viewportY < baseY) return 0;
		const command = this.promptAbove(cursorRow(this.terminal));
		return command === undefined ? 0 : Math.max(0, viewportY - command - 1);
	}

	private promptAbove(row: number): number | undefined {
		for (let y = row - 1; y >= Math.max(0, row - LOOK_BACK); y--) if (PROMPT.test(this.row(y, 64))) return y;
		return undefined;
	}

	private wideRows(container: HTMLElement): WideRows {
		const { rows, buffer } = this.terminal;
		const top = buffer.active.viewportY;
		const lines: string[] = [];
		for (let y = this.promptAbove(top) ?? Math.max(0, top - LOOK_BACK); y < top + rows; y++) {
			// Pad wide characters with a zero-width space, so that string indexes equal screen columns.
			lines.push(this.row(y).replace(WIDE, '$&\u200b'));
		}
		const { width } = this.cell;
		return new WideRows(lines, rows, {
			left: container.scrollLeft / width,
			width: (container.clientWidth - SCROLLBAR) / width
		});
	}

	private row(y: number, cells?: number): string {
		return this.terminal.buffer.active.getLine(y)?.translateToString(true, 0, cells) ?? '';
	}

	/** The cell size in pixels, read from xterm's inline styles to avoid a forced layout. */
	private get cell(): { width: number; height: number } {
		const { element, cols, rows } = this.terminal;
		const { style } = element!.querySelector<HTMLElement>('.xterm-screen')!;
		return { width: parseFloat(style.width) / cols, height: parseFloat(style.height) / rows };
	}

	/**
	 * The terminal's container if the terminal overflows it, otherwise undefined. Only an overflowing terminal has an
	 * inline width.
	 */
	private get scrollContainer(): HTMLElement | undefined {
		const { element } = this.terminal;
		return (element?.style.width && element.parentElement) || undefined;
	}

	private followCursor(): void {
		const { terminal, followed, scrollContainer: container } = this;
		if (!container || (followed !== undefined && followed !== container.scrollLeft)) return;
		const at = (terminal.buffer.active.cursorX + 3) * this.cell.width;
		if (this.quotes)
			container.scrollLeft = Math.round(this.wideRows(container).keyColumnsOffset(this.quotes) * this.cell.width);
		else if (at < container.clientWidth) container.scrollLeft = 0;
		else if (at > container.scrollLeft + container.clientWidth || at < container.scrollLeft)
			container.scrollLeft = at - container.clientWidth / 2;
		this.followed = container.scrollLeft;
	}
}
