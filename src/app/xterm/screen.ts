import { FitAddon } from '@xterm/addon-fit';
import { Terminal } from '@xterm/xterm';
import { DEFAULT_TERMINAL_SIZE } from '../../core/shell/terminal/terminal-size.ts';
import { copyText } from '../ui/dom/copy-text.ts';
import { speech } from '../ui/dom/speech.svelte.ts';
import { cursorRow, lastOutput, linesFrom } from './buffer-lines.ts';
import { findToken } from './tokens.ts';
import { countLines, textToCopy } from './copied-text.ts';
import { EditedLines } from './edited-line.ts';
import { CELL, FONT, FONT_SIZE } from './font.ts';
import { linksIn } from './links.ts';
import { LocalEcho } from './local-echo.ts';
import { handleKeys } from './screen-keys.ts';
import type { ScreenListener, ScreenAppearance } from './screens.ts';
import { SizedWriter } from './sized-writer.ts';
import { columnsFor } from './scrolling/tables.ts';
import { rowToShow } from './scrolling/quoted-output.ts';
import { TERMINAL_THEMES } from './theme.ts';
import { scrollByTouch } from './scrolling/touch-scroll.ts';
import { LOOK_BACK, SCROLLBAR, Viewport } from './scrolling/viewport.ts';

const SCROLLBACK = 5000;
/** How long the shell gets to answer a key before the command line is announced, in real ms. */
const ECHO_MS = 200;
/** The total width of the left and right margins of a terminal that fills the window, in pixels. */
const MARGINS = 40;
/**
 * Maximum characters of screen text to save per terminal. Browser storage is limited, and also holds the recordings.
 */
const MAX_SAVED_CHARS = 3000;

/** State shared by all terminals of a session. */
interface Shared {
	readonly listener: ScreenListener;
	readonly look: ScreenAppearance;
	/** True while a new simulation is starting. */
	readonly isStarting: boolean;
	/** Calls `write` as soon as the Unicode addon and translations that the text needs have loaded. */
	inTurn(text: string, write: (shown: string) => void): void;
}

/** One machine's xterm.js terminal. */
export class Screen {
	readonly terminal: Terminal;
	readonly viewport: Viewport;
	private readonly writer: SizedWriter;
	private readonly fitter = new FitAddon();
	private lineTimer: ReturnType<typeof setTimeout> | undefined;
	private readonly echo: LocalEcho;
	private readonly edited: EditedLines;
	/**
	 * Set while waiting for a lesson command to finish. `quotes` is the output that the lesson mentions, and `line` is
	 * the number of the command's prompt.
	 */
	private pendingCommand: { line?: number; quotes: readonly string[] } | undefined;
	/** The command line's text at the last check. */
	private typed = '';
	/** The prompt count at the last check, used to detect a new prompt. */
	private prompts = 0;
	/** Chunks of output that xterm hasn't drawn yet. */
	private undrawn = 0;
	/** The number of columns that fit in the container. */
	private visibleColumns: number;
	private isDisposed = false;

	constructor(
		private readonly machine: string,
		private readonly shared: Shared
	) {
		const { listener } = shared;
		const terminal = (this.terminal = newTerminal(shared.look));
		terminal.loadAddon(this.fitter);
		this.visibleColumns = terminal.cols;
		this.viewport = new Viewport(terminal);
		this.writer = new SizedWriter(terminal);
		// Replayed notes arrive before the terminal is measured, so start with what fits in the window.
		this.writer.noteColumns = Math.floor((innerWidth - MARGINS) / (FONT_SIZE * shared.look.scale * CELL.width));
		this.echo = new LocalEcho(terminal);
		this.edited = new EditedLines(terminal);
		terminal.registerLinkProvider({ provideLinks: (row, callback) => callback(linksIn(terminal, row, listener)) });
		terminal.onData((text) => {
			// Drop xterm's replies to queries in replayed output, because the recording already contains them.
			if (shared.isStarting) return;
			if (text !== '\r') this.pendingCommand = undefined;
			else clearTimeout(this.lineTimer);
			// Only echo locally if no output is pending.
			const isDrawn = this.undrawn === 0 && !this.writer.isBusy;
			if (isDrawn) this.echo.type(text);
			this.send(text);
		});
		handleKeys(terminal, {
			copy: () => void this.copy(),
			announce: (text) => speech.say(text),
			insertToken: () => listener.insertToken(machine),
			scroll: (way) => this.viewport.scroll(way),
			changesLine: () => this.announceLine(),
			input: (text) => listener.input(machine, text)
		});
	}

	/** Applies the display options that differ from `before`. */
	applyAppearance(before: ScreenAppearance): void {
		const { ground, scale } = this.shared.look;
		const { options } = this.terminal;
		if (ground !== before.ground) options.theme = TERMINAL_THEMES[ground];
		// The container scales too, which triggers a refit.
		if (scale !== before.scale) options.fontSize = FONT_SIZE * scale;
	}

	write(text: string): void {
		this.undrawn++;
		const rest = this.echo.stripEcho(text);
		const drawn = (): void => {
			this.shared.listener.drawn(this.machine, text.length);
			if (--this.undrawn === 0) this.scanOutput();
		};
		// Skip an empty write, because xterm.js would still redraw the line.
		if (rest === '') drawn();
		else this.shared.inTurn(rest, (shown) => this.writer.write(shown, drawn));
	}

	/**
	 * Replaces the screen with the machine's output at another point in history.
	 * @param before the output currently shown, if known, so that only the difference is written
	 */
	rewrite(text: string, before?: string): void {
		const isMore = before !== undefined && text.startsWith(before);
		const change = this.echo.rollBack() + (isMore ? text.slice(before.length) : `\x1bc${text}`);
		this.shared.inTurn(change, (shown) =>
			this.writer.write(shown, () => {
				this.shared.listener.lineChanged(this.machine, this.edited.current);
			})
		);
	}

	/** After the next command finishes, scrolls to the start of its output or to the first of the `quotes`. */
	showFrom(quotes: readonly string[]): void {
		// A command that's typed and run at once is never seen at its prompt.
		this.pendingCommand = { quotes, ...(this.edited.current?.isCommand && { line: this.edited.count }) };
	}

	/** Clears the screen for a new simulation. */
	clear(): void {
		this.pendingCommand = undefined;
		this.echo.rollBack();
		this.terminal.reset();
		// Also queue a reset, because output from the previous simulation may still be pending.
		this.shared.inTurn('\x1bc', (reset) => this.writer.write(reset));
	}

	dispose(): void {
		this.isDisposed = true;
		this.terminal.dispose();
	}

	/** Mounts the terminal in the given element. Returns true the first time. */
	open(container: HTMLElement): boolean {
		const { terminal } = this;
		const { listener } = this.shared;
		if (terminal.element) {
			if (terminal.element.parentElement === container) return false;
			container.replaceChildren(terminal.element);
			// Redraw, because rows rendered while the terminal was detached have the wrong character spacing.
			terminal.refresh(0, terminal.rows - 1);
			return false;
		}
		container.replaceChildren();
		terminal.open(container);
		const element = container.firstElementChild as HTMLElement;
		// xterm.js measures a character by repeating it, and Chromium narrows repeated Chinese punctuation. That would make
		// rows too wide, and cut off their last character.
		element.style.setProperty('text-spacing-trim', 'space-all');
		scrollByTouch(terminal, element);
		this.viewport.open(element);
		// Handle the browser's Copy command when nothing is selected. xterm.js only handles it for a selection.
		element.addEventListener('copy', (event) => {
			if (terminal.hasSelection()) return;
			const text = textToCopy(terminal);
			event.clipboardData?.setData('text/plain', text);
			event.preventDefault();
			listener.copied(countLines(text));
		});
		terminal.textarea?.addEventListener('paste', (event) => {
			listener.pasted(this.machine, event.clipboardData?.getData('text/plain') ?? '');
		});
		// Fake a keyup on blur, because the keyup for Tab goes to the next element. Otherwise xterm.js assumes that a key
		// is still down, and drops input from dictation or character pickers.
		terminal.textarea?.addEventListener('blur', () => {
			terminal.textarea?.dispatchEvent(new KeyboardEvent('keyup', { key: 'Shift', keyCode: 16 }));
		});
		return true;
	}

	/**
	 * Makes xterm.js draw its cursor, which it doesn't do before the first focus. The synthetic events don't move the
	 * real focus.
	 */
	drawCursor(): void {
		this.terminal.textarea?.dispatchEvent(new FocusEvent('focus'));
		this.terminal.textarea?.dispatchEvent(new FocusEvent('blur'));
	}

	/**
	 * Fits the terminal to its container, and reports the new size to the machine. Adds columns for wide tables, so that
	 * they scroll instead of wrapping. Does nothing while hidden.
	 */
	fit(): void {
		const { terminal, viewport } = this;
		const container = terminal.element?.parentElement;
		// A starting simulation replays its recorded sizes, so don't resize until it has started.
		if (!container || container.clientWidth < 40 || container.clientHeight < 20 || this.shared.isStarting) return;
		const size = this.fitter.proposeDimensions();
		if (!size || !Number.isFinite(size.cols) || !Number.isFinite(size.rows)) return;
		this.visibleColumns = size.cols;
		this.writer.noteColumns = size.cols;
		const columns = columnsFor(
			linesFrom(terminal, cursorRow(terminal) - LOOK_BACK).map(({ text }) => text),
			this.visibleColumns
		);
		viewport.setWidth(columns > size.cols ? columns : undefined);
		if (this.writer.resize({ columns, rows: size.rows }))
			this.shared.listener.resized(this.machine, columns, size.rows);
		else viewport.notify();
	}

	/** Sends the terminal's size to a newly started simulation. */
	sendSize(): void {
		const { size } = this.writer;
		this.fit();
		// If the size changed, `fit` has already reported it.
		if (this.terminal.element && this.writer.size === size)
			this.shared.listener.resized(this.machine, size.columns, size.rows);
	}

	/** Sends text as if it were typed. Multi-line text is sent as a paste, so that the shell treats it as one input. */
	type(text: string): void {
		// Emulate xterm's `paste`, which only works after the terminal has been opened.
		const lines = text.replace(/\r?\n/g, '\r');
		const isPaste = text.length > 1 && lines !== text && this.terminal.modes.bracketedPasteMode;
		this.send(isPaste ? `\x1b[200~${lines}\x1b[201~` : lines);
	}

	/** Sends keys to the machine, and scrolls the cursor into view. */
	private send(keys: string): void {
		this.shared.listener.input(this.machine, keys);
		this.viewport.showCursor();
	}

	async copy(): Promise<void> {
		const text = textToCopy(this.terminal);
		this.shared.listener.copied(text === '' || (await copyText(text)) ? countLines(text) : undefined);
	}

	/** The line that has the cursor. */
	get line(): string {
		return linesFrom(this.terminal, cursorRow(this.terminal)).at(-1)?.text ?? '';
	}

	/** What the last command has printed, as far as it's still in the buffer. */
	get lastOutput(): string {
		return lastOutput(linesFrom(this.terminal, 0))
			.map(({ text }) => text)
			.join('\n');
	}

	/** The text on the screen, without trailing whitespace. */
	get text(): string {
		const buffer = this.terminal.buffer.active;
		const lines: string[] = [];
		for (let row = 0; row < this.terminal.rows; row++) {
			lines.push(buffer.getLine(buffer.baseY + row)?.translateToString(true) ?? '');
		}
		return lines.join('\n').trimEnd();
	}

	/** The screen's text, truncated for storage. The space after the last prompt is preserved. */
	get lastRows(): string {
		const rows = this.text.split('\n');
		while (rows.join('').length > MAX_SAVED_CHARS) rows.shift();
		return rows.join('\n').replace(/[$#]$/, '$& ');
	}

	/** Scans new output for the command line, wide tables and tokens. */
	private scanOutput(): void {
		// Callbacks of earlier writes can still fire after disposal.
		if (this.isDisposed) return;
		const { terminal, machine } = this;
		const { listener } = this.shared;
		const edited = this.edited.current;
		listener.lineChanged(machine, edited);
		// Scroll to the cursor when the line changes, because the terminal may have been resized since the page typed into
		// it.
		if (edited?.text && edited.text !== this.typed) this.viewport.showCursor();
		this.typed = edited?.text ?? '';
		if (terminal.buffer.active.type !== 'normal') return;
		const lines = linesFrom(terminal, cursorRow(terminal) - LOOK_BACK).map(({ text }) => text);
		const token = findToken(lines);
		if (token) listener.token(machine, token);
		// Don't resize while a wrapped line is still being printed.
		const isWrapped = !edited && terminal.buffer.active.getLine(cursorRow(terminal))?.isWrapped;
		if (!isWrapped && columnsFor(lines, this.visibleColumns) !== this.writer.size.columns) this.fit();
		const { pendingCommand: awaited } = this;
		if (!edited) return;
		if (edited.text === '' && this.prompts !== this.edited.count) this.viewport.showResult(awaited?.quotes ?? []);
		this.prompts = this.edited.count;
		if (!awaited) return;
		if (edited.text !== '') awaited.line ??= this.edited.count;
		if (awaited.line === undefined || awaited.line === this.edited.count) return;
		this.pendingCommand = undefined;
		// Wait for any pending resize, because it moves lines to different rows.
		this.writer.write('', () => this.showQuoted(awaited.quotes));
	}

	private showQuoted(quotes: readonly string[]): void {
		if (this.isDisposed) return;
		const { terminal } = this;
		const row = rowToShow(linesFrom(terminal, cursorRow(terminal) - LOOK_BACK), terminal.rows, quotes);
		if (row !== undefined) this.viewport.showRow(row);
	}

	/** Announces the command line after completion or history has changed it, and any completions listed above it. */
	private announceLine(): void {
		const { terminal } = this;
		const from = cursorRow(terminal);
		clearTimeout(this.lineTimer);
		this.lineTimer = setTimeout(() => {
			if (this.isDisposed || document.activeElement !== terminal.textarea) return;
			const lines = linesFrom(terminal, Math.min(from, cursorRow(terminal)));
			for (const { text } of lines.length > 1 ? lines.slice(1) : lines) speech.say(text);
		}, ECHO_MS);
	}
}

function newTerminal({ ground, scale }: ScreenAppearance): Terminal {
	return new Terminal({
		allowProposedApi: true,
		cols: DEFAULT_TERMINAL_SIZE.columns,
		rows: DEFAULT_TERMINAL_SIZE.rows,
		cursorBlink: !matchMedia('(prefers-reduced-motion: reduce)').matches,
		cursorStyle: 'block',
		cursorInactiveStyle: 'outline',
		// An embed's host page can override the font (see embed/overrides.ts).
		fontFamily: document.documentElement.style.getPropertyValue('--mono') || FONT,
		fontSize: FONT_SIZE * scale,
		fontWeightBold: 600,
		lineHeight: 1.13,
		minimumContrastRatio: 4.5,
		overviewRuler: { width: SCROLLBAR },
		scrollback: SCROLLBACK,
		theme: TERMINAL_THEMES[ground]
	});
}
