import { FitAddon } from '@xterm/addon-fit';
import { Terminal } from '@xterm/xterm';
import { DEFAULT_TERMINAL_SIZE } from '../../../core/shell/terminal/terminal-size.ts';
import { copyText } from '../../ui/dom/copy-text.ts';
import { cursorRow, linesFrom } from './buffer-lines.ts';
import { findToken } from './carried.ts';
import { countLines, textToCopy } from './copied-text.ts';
import { EditedLines } from './edited-line.ts';
import { FONT, FONT_SIZE } from './font.ts';
import { linksIn } from './links.ts';
import { LocalEcho } from './local-echo.ts';
import { handleKeys } from './screen-keys.ts';
import type { ScreenListener, ScreenLook } from './screens.ts';
import { SizedWriter } from './sized-writer.ts';
import { Spoken } from './spoken.ts';
import { widestTable } from './tables.ts';
import { rowToShow } from './talked-about.ts';
import { TERMINAL_THEMES } from './theme.ts';
import { scrollByTouch } from './touch-scroll.ts';
import { LOOK_BACK, SCROLLBAR, Viewport } from './viewport.ts';

const SCROLLBACK = 5000;
/** No table makes a terminal wider than this. */
const MOST_COLUMNS = 400;
/** Characters. The browser's storage has to hold them beside the recordings. */
const MOST_STORED = 3000;

/** What all terminals of a world have in common. */
interface Shared {
	readonly listener: ScreenListener;
	readonly look: ScreenLook;
	/** Between two worlds. */
	readonly isStarting: boolean;
	/** Writes at once, or as soon as xterm knows how wide all characters are and the notes in the text are translated. */
	inTurn(text: string, write: (shown: string) => void): void;
}

/** The xterm of one machine. */
export class Screen {
	readonly terminal: Terminal;
	readonly viewport: Viewport;
	private readonly writer: SizedWriter;
	private readonly fitter = new FitAddon();
	private readonly spoken: Spoken;
	private readonly echo: LocalEcho;
	private readonly edited: EditedLines;
	/** A command of the lesson is typed: what the step quotes from its output, and the number of its line once it stands there. */
	private awaited: { line?: number; quotes: readonly string[] } | undefined;
	/** What stood at the prompt when it was last read. */
	private typed = '';
	/** The number of the last prompt that was read. */
	private prompts = 0;
	/** Chunks of output that xterm hasn't drawn yet. */
	private undrawn = 0;
	/** Columns that there's room for. */
	private room: number;
	private isDisposed = false;

	constructor(
		private readonly machine: string,
		private readonly shared: Shared
	) {
		const { listener } = shared;
		const terminal = (this.terminal = newTerminal(shared.look));
		terminal.loadAddon(this.fitter);
		this.room = terminal.cols;
		this.viewport = new Viewport(terminal);
		this.writer = new SizedWriter(terminal);
		this.spoken = new Spoken(terminal, (text, more) => listener.say(machine, text, more));
		this.echo = new LocalEcho(terminal);
		this.edited = new EditedLines(terminal);
		terminal.registerLinkProvider({ provideLinks: (row, callback) => callback(linksIn(terminal, row, listener)) });
		terminal.onData((text) => {
			// xterm answers the queries in replayed output, but the recording has those answers already.
			if (shared.isStarting) return;
			if (text !== '\r') this.awaited = undefined;
			// A screen reader hears what the shell prints.
			const isDrawn = this.undrawn === 0 && !this.writer.isBusy;
			if (isDrawn && !shared.look.reader) this.echo.type(text);
			this.send(text);
		});
		handleKeys(terminal, {
			copy: () => void this.copy(),
			say: (text) => listener.say(machine, text, 0),
			carryToken: () => listener.carry(machine),
			scroll: (way) => this.viewport.scroll(way),
			changesLine: () => shared.look.reader && this.spoken.line(),
			input: (text) => listener.input(machine, text)
		});
	}

	/** `shared.look` has changed. */
	takeLook(before: ScreenLook): void {
		const { ground, scale, reader } = this.shared.look;
		const { options } = this.terminal;
		if (ground !== before.ground) options.theme = TERMINAL_THEMES[ground];
		// The terminal's place changes with it, so it's fitted anew.
		if (scale !== before.scale) options.fontSize = FONT_SIZE * scale;
		if (reader === before.reader) return;
		options.screenReaderMode = reader;
		this.muteXterm();
		this.spoken.skip();
	}

	write(text: string): void {
		this.undrawn++;
		const rest = this.echo.rest(text);
		const drawn = (): void => {
			this.shared.listener.drawn(this.machine, text.length);
			if (--this.undrawn === 0) this.read();
		};
		// xterm would draw the line again.
		if (rest === '') drawn();
		else this.shared.inTurn(rest, (shown) => this.writer.write(shown, drawn));
	}

	/**
	 * Shows what the machine had printed at another moment.
	 * @param before what's shown of it, if that's known
	 */
	rewrite(text: string, before?: string): void {
		const isMore = before !== undefined && text.startsWith(before);
		const change = this.echo.takeBack() + (isMore ? text.slice(before.length) : `\x1bc${text}`);
		this.shared.inTurn(change, (shown) =>
			this.writer.write(shown, () => {
				this.spoken.skip();
				this.shared.listener.edits(this.machine, this.edited.current);
			})
		);
	}

	/** Once the next command has ended, its output is shown from the beginning, or from one of these quotes. */
	showFrom(quotes: readonly string[]): void {
		this.awaited = { quotes };
	}

	/** A new world: a blank screen in the same place. */
	clear(): void {
		this.awaited = undefined;
		this.echo.takeBack();
		this.terminal.reset();
		// What the last world printed may not be drawn yet. This clears it away when it is.
		this.shared.inTurn('\x1bc', (reset) => this.writer.write(reset));
		this.spoken.skip();
	}

	dispose(): void {
		this.isDisposed = true;
		this.terminal.dispose();
	}

	/** Puts the terminal into `place`. @returns whether it's in the page for the first time */
	open(place: HTMLElement): boolean {
		const { terminal } = this;
		const { listener } = this.shared;
		if (terminal.element) {
			if (terminal.element.parentElement === place) return false;
			place.replaceChildren(terminal.element);
			// Rows that xterm drew just after it left the page have gaps, because it couldn't measure their letters.
			terminal.refresh(0, terminal.rows - 1);
			return false;
		}
		place.replaceChildren();
		terminal.open(place);
		const element = place.firstElementChild as HTMLElement;
		scrollByTouch(terminal, element);
		this.viewport.open(element);
		this.muteXterm();
		// ⌘C, or Copy in the browser's menu. xterm only handles it if something is selected.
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
		// The Tab that leaves is let go elsewhere; xterm would hold it for pressed and drop what comes without a key
		// (dictation, a panel of signs) until the next one.
		terminal.textarea?.addEventListener('blur', () => {
			terminal.textarea?.dispatchEvent(new KeyboardEvent('keyup', { key: 'Shift', keyCode: 16 }));
		});
		return true;
	}

	/** xterm draws no cursor before the first focus; a terminal that waits has a hollow one. These events move no focus. */
	drawCursor(): void {
		this.terminal.textarea?.dispatchEvent(new FocusEvent('focus'));
		this.terminal.textarea?.dispatchEvent(new FocusEvent('blur'));
	}

	/**
	 * Makes as many rows as there's room for, and as many columns, or more if a table needs them: tables aren't wrapped but
	 * scrolled sideways. The machine is told, so `stty size` says the same. Does nothing while the terminal is hidden.
	 */
	fit(table?: number): void {
		const { terminal, viewport } = this;
		const place = terminal.element?.parentElement;
		// A world that starts replays its own sizes. `announce` tells it ours.
		if (!place || place.clientWidth < 40 || place.clientHeight < 20 || this.shared.isStarting) return;
		const size = this.fitter.proposeDimensions();
		if (!size || !Number.isFinite(size.cols) || !Number.isFinite(size.rows)) return;
		this.room = size.cols;
		table ??= widestTable(
			linesFrom(terminal, cursorRow(terminal) - LOOK_BACK).map(({ text }) => text),
			this.room
		);
		const columns = Math.max(size.cols, Math.min(table, MOST_COLUMNS));
		viewport.setWidth(columns > size.cols ? columns : undefined);
		if (this.writer.resize({ columns, rows: size.rows }))
			this.shared.listener.resized(this.machine, columns, size.rows);
		else viewport.tell();
	}

	/** Tells a new world how large the screen is. */
	announce(): void {
		const { size } = this.writer;
		this.fit();
		// Another size has just been told.
		if (this.terminal.element && this.writer.size === size)
			this.shared.listener.resized(this.machine, size.columns, size.rows);
	}

	/** Puts text where typing would go; several lines as a paste, so that the shell takes them as one. */
	type(text: string): void {
		// As xterm pastes, which only a terminal that has been shown can do.
		const lines = text.replace(/\r?\n/g, '\r');
		const isPaste = text.length > 1 && lines !== text && this.terminal.modes.bracketedPasteMode;
		this.send(isPaste ? `\x1b[200~${lines}\x1b[201~` : lines);
	}

	/** Gives keys to the machine, and brings the prompt back into view. */
	send(keys: string): void {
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

	/** What is on the visible screen, without the blank ends of lines. */
	get text(): string {
		const buffer = this.terminal.buffer.active;
		const lines: string[] = [];
		for (let row = 0; row < this.terminal.rows; row++) {
			lines.push(buffer.getLine(buffer.baseY + row)?.translateToString(true) ?? '');
		}
		return lines.join('\n').trimEnd();
	}

	/** The visible text with the space behind its last prompt, short enough to be stored for each machine. */
	get lastRows(): string {
		const rows = this.text.split('\n');
		while (rows.join('').length > MOST_STORED) rows.shift();
		return rows.join('\n').replace(/[$#]$/, '$& ');
	}

	/** Looks at what was printed: for the line that's being edited, wide tables and tokens, and to read it out. */
	private read(): void {
		// xterm still calls back for what was written before.
		if (this.isDisposed) return;
		const { terminal, machine } = this;
		const { listener, look } = this.shared;
		if (look.reader && terminal.element?.isConnected) this.spoken.printed();
		const edited = this.edited.current;
		listener.edits(machine, edited);
		// The page may have typed it, and the terminal may have had another size then.
		if (edited?.text && edited.text !== this.typed) this.viewport.showCursor();
		this.typed = edited?.text ?? '';
		if (terminal.buffer.active.type !== 'normal') return;
		const lines = linesFrom(terminal, cursorRow(terminal) - LOOK_BACK).map(({ text }) => text);
		const token = findToken(lines);
		if (token) listener.token(machine, token);
		// More of this line is to come.
		const isWrapped = !edited && terminal.buffer.active.getLine(cursorRow(terminal))?.isWrapped;
		const table = widestTable(lines, this.room);
		if (!isWrapped && Math.max(this.room, Math.min(table, MOST_COLUMNS)) !== this.writer.size.columns) this.fit(table);
		const { awaited } = this;
		if (!edited) return;
		if (edited.text === '' && this.prompts !== this.edited.count) this.viewport.showResult(awaited?.quotes ?? []);
		this.prompts = this.edited.count;
		if (!awaited) return;
		if (edited.text !== '') awaited.line ??= this.edited.count;
		if (awaited.line === undefined || awaited.line === this.edited.count) return;
		this.awaited = undefined;
		// Once the terminal is wider, the lines are in other rows.
		this.writer.write('', () => this.showQuoted(awaited.quotes));
	}

	private showQuoted(quotes: readonly string[]): void {
		if (this.isDisposed) return;
		const { terminal } = this;
		const row = rowToShow(linesFrom(terminal, cursorRow(terminal) - LOOK_BACK), terminal.rows, quotes);
		if (row !== undefined) this.viewport.showRow(row);
	}

	/** xterm reads out single characters and stops after 20 lines. `Spoken` does it instead. */
	private muteXterm(): void {
		this.terminal.element?.querySelector('.live-region')?.setAttribute('aria-live', 'off');
	}
}

function newTerminal({ ground, reader, scale }: ScreenLook): Terminal {
	return new Terminal({
		allowProposedApi: true,
		cols: DEFAULT_TERMINAL_SIZE.columns,
		rows: DEFAULT_TERMINAL_SIZE.rows,
		cursorBlink: !matchMedia('(prefers-reduced-motion: reduce)').matches,
		cursorStyle: 'block',
		cursorInactiveStyle: 'outline',
		// Whoever embeds a lab can choose another one (embed/overrides.ts).
		fontFamily: document.documentElement.style.getPropertyValue('--mono') || FONT,
		fontSize: FONT_SIZE * scale,
		fontWeightBold: 600,
		lineHeight: 1.13,
		minimumContrastRatio: 4.5,
		overviewRuler: { width: SCROLLBAR },
		scrollback: SCROLLBACK,
		screenReaderMode: reader,
		theme: TERMINAL_THEMES[ground]
	});
}
