import type { Terminal } from '@xterm/xterm';
import { cursorRow, PROMPT } from './buffer-lines.ts';
import type { Sight, Way } from './sight.ts';
import { WIDE } from './tables.ts';
import { WideRows } from './wide-rows.ts';

/** Pixels; xterm takes it from the ruler's width, which the bar shares. */
export const SCROLLBAR = 10;
/** Rows above the cursor, or above the visible ones, in which tables and prompts are looked for. */
export const LOOK_BACK = 200;
/** No place is ever scrolled this far. */
const NOT_FOLLOWED = -1;
/** Each try to scroll draws the terminal again. */
const MOST_TRIES = 5;

/** The part of a terminal that's in view. xterm scrolls up and down, and the element around it sideways. */
export class Viewport {
	/** How far it was scrolled sideways to show the cursor; undefined: it's about to be. */
	private followed: number | undefined;
	/** From the end of a command until the next key: what the lesson quotes from its output. */
	private quotes: readonly string[] | undefined;
	/** The row that should be at the top, until the learner scrolls. Infinity for the end. */
	private wantedRow: number | undefined;
	private tries = 0;
	private readonly watchers = new Set<(sight: Sight) => void>();

	constructor(private readonly terminal: Terminal) {
		terminal.onRender(() => {
			this.holdRow();
			this.followCursor();
			this.tell();
		});
	}

	/** Once the terminal is in the page. */
	open(element: HTMLElement): void {
		this.watchReturn(element);
		for (const type of ['wheel', 'pointerdown', 'keydown', 'focusin'])
			element.addEventListener(type, () => (this.wantedRow = undefined), { capture: true, passive: true });
		// What stays in view around a table is only a copy, so whoever wants to select it gets the real rows.
		element.addEventListener('pointerdown', ({ pointerType, clientY }) => {
			if (pointerType !== 'mouse' || !this.isAtResult) return;
			const { kept, keptAroundTable } = this.wideRows(this.widePlace!);
			const row = Math.floor((clientY - element.getBoundingClientRect().top) / this.cell.height);
			if (kept[row] === keptAroundTable[row]) return;
			this.quotes = undefined;
			this.followCursor();
		});
		element.addEventListener(
			'wheel',
			(event) => {
				const isSideways = event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY);
				// xterm would keep it from the browser, which scrolls the place.
				if (isSideways && this.widePlace) event.stopPropagation();
			},
			{ capture: true, passive: true }
		);
	}

	/**
	 * If xterm is resized before it knows that it's back in view, its scroll bar keeps the old height, and some rows can't be
	 * reached. It only measures again after another resize.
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

	/** Makes it as wide as so many columns; undefined: as its place. */
	setWidth(columns: number | undefined): void {
		const { style } = this.terminal.element!;
		const wanted = columns === undefined ? '' : `${Math.ceil(this.cell.width * columns) + SCROLLBAR}px`;
		if (style.width !== wanted) style.width = wanted;
	}

	/** Somebody types: the cursor is shown, and followed until they scroll. */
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

	/** After a new size, xterm's scroll bar and its rows can disagree. It then scrolls to another row, and stays there. */
	private holdRow(): void {
		const { terminal, wantedRow } = this;
		const { viewportY, baseY } = terminal.buffer.active;
		const row = Math.min(wantedRow ?? viewportY, baseY);
		if (row === viewportY) this.tries = 0;
		else if (this.tries++ < MOST_TRIES) {
			// Any movement makes them agree again.
			terminal.scrollLines(-1);
			terminal.scrollToLine(row);
		}
	}

	/** A command has ended. If it has printed a wide table, the columns that matter are shown. */
	showResult(quotes: readonly string[]): void {
		this.quotes = quotes;
		this.followCursor();
	}

	/** Whether it was scrolled sideways for a table, and not by the learner. */
	private get isAtResult(): boolean {
		return this.quotes !== undefined && Boolean(this.followed) && this.followed === this.widePlace?.scrollLeft;
	}

	/** Moves by a page, or to the next column. @returns false if nothing is ever hidden that way */
	scroll(way: Way): boolean {
		const { terminal, widePlace } = this;
		this.wantedRow = undefined;
		if (way === 'down') terminal.scrollPages(1);
		else if (way === 'up') terminal.scrollLines(-Math.min(this.above, terminal.rows - 1));
		else if (widePlace) {
			const { next, previous } = this.wideRows(widePlace);
			widePlace.scrollLeft = Math.round((way === 'right' ? next : previous) * this.cell.width);
			this.followed = NOT_FOLLOWED;
		} else return false;
		return true;
	}

	/** Told now, and whenever something is drawn or scrolled. @returns how to stop */
	watch(place: HTMLElement, watcher: (sight: Sight) => void): () => void {
		const tell = (): void => this.tell();
		place.addEventListener('scroll', tell);
		this.watchers.add(watcher);
		// A new place hasn't been scrolled yet.
		this.followed = undefined;
		this.followCursor();
		tell();
		return () => {
			place.removeEventListener('scroll', tell);
			this.watchers.delete(watcher);
		};
	}

	tell(): void {
		if (this.watchers.size === 0 || !this.terminal.element) return;
		const { sight } = this;
		for (const watcher of this.watchers) watcher(sight);
	}

	private get sight(): Sight {
		const { terminal, widePlace: place } = this;
		const { viewportY } = terminal.buffer.active;
		const wide = place && this.wideRows(place);
		const toCursor = cursorRow(terminal) - viewportY + 1;
		let used = terminal.rows;
		while (used > toCursor && this.row(viewportY + used - 1) === '') used--;
		return {
			rowHeight: this.cell.height,
			rows: terminal.rows,
			used,
			above: this.above,
			below: Math.max(0, toCursor - terminal.rows),
			cut: wide?.cut ?? [],
			hidden: wide?.hidden.map(({ name }) => name) ?? [],
			beyond: place ? place.scrollWidth - place.clientWidth - place.scrollLeft : 0,
			isScrolled: (place?.scrollLeft ?? 0) > 4,
			kept: (this.isAtResult ? wide?.keptAroundTable : wide?.kept) ?? []
		};
	}

	/** Rows of the last command's output above the view, as long as the view is at the end of it. */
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

	private wideRows(place: HTMLElement): WideRows {
		const { rows, buffer } = this.terminal;
		const top = buffer.active.viewportY;
		const lines: string[] = [];
		for (let y = this.promptAbove(top) ?? Math.max(0, top - LOOK_BACK); y < top + rows; y++) {
			// With a filler for the second cell, each character stands where it does on the screen.
			lines.push(this.row(y).replace(WIDE, '$&\u200b'));
		}
		const { width } = this.cell;
		return new WideRows(lines, rows, {
			left: place.scrollLeft / width,
			width: (place.clientWidth - SCROLLBAR) / width
		});
	}

	private row(y: number, cells?: number): string {
		return this.terminal.buffer.active.getLine(y)?.translateToString(true, 0, cells) ?? '';
	}

	/** Pixels. xterm has written them down, so nothing has to be laid out. */
	private get cell(): { width: number; height: number } {
		const { element, cols, rows } = this.terminal;
		const { style } = element!.querySelector<HTMLElement>('.xterm-screen')!;
		return { width: parseFloat(style.width) / cols, height: parseFloat(style.height) / rows };
	}

	/** The element around the terminal, if the terminal is wider. Only then does it have a width of its own. */
	private get widePlace(): HTMLElement | undefined {
		const { element } = this.terminal;
		return (element?.style.width && element.parentElement) || undefined;
	}

	private followCursor(): void {
		const { terminal, followed, widePlace: place } = this;
		if (!place || (followed !== undefined && followed !== place.scrollLeft)) return;
		const at = (terminal.buffer.active.cursorX + 3) * this.cell.width;
		if (this.quotes) place.scrollLeft = Math.round(this.wideRows(place).telling(this.quotes) * this.cell.width);
		else if (at < place.clientWidth) place.scrollLeft = 0;
		else if (at > place.scrollLeft + place.clientWidth || at < place.scrollLeft)
			place.scrollLeft = at - place.clientWidth / 2;
		this.followed = place.scrollLeft;
	}
}
