import { MACHINES_CAN_BE_ADDED, MACHINES_EXIST } from '../../core/sim/machine-notes.ts';
import { Terminal } from '@xterm/xterm';
import { CHARACTER_WIDTHS } from './lazy.ts';
import { Screen } from './screen.ts';
import type { ScreenListener, ScreenAppearance } from './screens.ts';
import { loadNotesFor, withTranslatedNotes } from './translated-notes.ts';

/**
 * Matches characters, such as emoji, whose width in Unicode 11 may differ from xterm's default. Code points up to
 * U+0486, punctuation and box drawing are unaffected.
 */
const MAY_DIFFER = /[^\0-\u0486\u2010-\u2063\u2500-\u259f]/;

export { Terminal };

/** Manages one xterm.js terminal per machine. Hidden terminals are retained, so that no output is lost. */
export class LiveScreens {
	/** True while a new simulation is starting. */
	isStarting = false;
	private readonly screens = new Map<string, Screen>();
	/** Buffered output of machines whose terminal hasn't been created yet. */
	private readonly unwritten = new Map<string, string[]>();
	/** The machine whose terminal should get the focus once it's in the DOM. */
	private pendingFocus = '';
	/** Resolves when the Unicode 11 addon has loaded or failed. Undefined until the addon is first needed. */
	private widths: Promise<void> | undefined;
	private hasWidths = false;
	/** The tail of the queue of writes that are waiting for a lazy module. */
	private lastWaiting: Promise<void> | undefined;

	constructor(
		readonly listener: ScreenListener,
		public look: ScreenAppearance
	) {}

	/** Returns a machine's terminal, creating it on first use. */
	of(machine: string): Screen {
		const existing = this.screens.get(machine);
		if (existing) return existing;
		const screen = new Screen(machine, this);
		if (this.hasWidths) useWidths(screen.terminal);
		this.screens.set(machine, screen);
		const unwritten = this.unwritten.get(machine) ?? [];
		this.unwritten.delete(machine);
		for (const text of unwritten) this.write(machine, text);
		return screen;
	}

	setAppearance(look: ScreenAppearance): void {
		const before = this.look;
		this.look = look;
		for (const screen of this.screens.values()) screen.applyAppearance(before);
	}

	write(machine: string, text: string): void {
		const screen = this.screens.get(machine);
		if (!screen) return this.writeLater(machine, text);
		if (MAY_DIFFER.test(text)) this.widths ??= this.loadWidths();
		screen.write(text);
	}

	/**
	 * Buffers output until the machine's terminal exists. Each terminal is created in a separate task, to keep the page
	 * responsive when many machines start.
	 */
	private writeLater(machine: string, text: string): void {
		const isFirst = this.unwritten.size === 0;
		this.unwritten.set(machine, [...(this.unwritten.get(machine) ?? []), text]);
		const next = (): void => {
			const [first] = this.unwritten.keys();
			if (first === undefined) return;
			this.of(first);
			setTimeout(next);
		};
		if (isFirst) setTimeout(next);
	}

	/**
	 * Calls `write` as soon as the Unicode addon and translations that the text needs have loaded. Writes stay in order.
	 */
	inTurn(printed: string, write: (shown: string) => void): void {
		const text = this.listener.offersMachines() ? printed.replaceAll(MACHINES_EXIST, MACHINES_CAN_BE_ADDED) : printed;
		const { language } = this.look;
		const awaited = [this.lastWaiting, this.hasWidths ? undefined : this.widths, loadNotesFor(text, language)].filter(
			(one) => one !== undefined
		);
		if (awaited.length === 0) return write(withTranslatedNotes(text, language));
		const waiting = Promise.allSettled(awaited).then(() => {
			if (this.lastWaiting === waiting) this.lastWaiting = undefined;
			write(withTranslatedNotes(text, language));
		});
		this.lastWaiting = waiting;
	}

	private async loadWidths(): Promise<void> {
		await CHARACTER_WIDTHS.request().catch(() => {});
		for (const { terminal } of this.screens.values()) useWidths(terminal);
		this.hasWidths = true;
	}

	/** Whether the machine's terminal has been shown before. */
	isOpen(machine: string): boolean {
		return this.screens.get(machine)?.terminal.element !== undefined;
	}

	/**
	 * Returns the steps for opening a terminal, to be run in separate tasks. The page's first terminal is the slowest, so
	 * it's split into more steps.
	 */
	openSteps(machine: string, container: HTMLElement): (() => void)[] {
		const openLater = (): void => {
			const screen = this.of(machine);
			screen.open(container);
			if (this.pendingFocus !== machine) return screen.drawCursor();
			// Fit before focusing, because pending keystrokes may start a command that needs the terminal's size.
			screen.fit();
			this.focus(machine);
		};
		if ([...this.screens.values()].some(({ terminal }) => terminal.element)) return [openLater];
		return [
			// Warm up canvas text measurement, which xterm.js uses.
			() => void document.createElement('canvas').getContext('2d')?.measureText('W'),
			() => void this.of(machine),
			() => void this.of(machine).open(container),
			() => this.of(machine).drawCursor()
		];
	}

	/** Shows the machine's terminal in `place` and fits it. */
	show(machine: string, container: HTMLElement, label: string): void {
		const screen = this.of(machine);
		if (screen.open(container)) screen.drawCursor();
		screen.terminal.textarea?.setAttribute('aria-label', label);
		screen.terminal.textarea?.setAttribute('aria-describedby', 'leave-terminal');
		screen.fit();
		if (this.pendingFocus === machine) this.focus(machine);
	}

	fit(machine: string): void {
		this.screens.get(machine)?.fit();
	}

	/** Focuses a terminal, or defers the focus until the terminal is shown. */
	focus(machine: string): void {
		const { terminal } = this.of(machine);
		const isShown = terminal.element?.isConnected ?? false;
		this.pendingFocus = isShown ? '' : machine;
		if (isShown) terminal.focus();
	}

	/** The end of each terminal's text, by machine. */
	lastRows(): Record<string, string> {
		return Object.fromEntries([...this.screens].map(([machine, screen]) => [machine, screen.lastRows]));
	}

	/** Clears all terminals for a new simulation, leaving them in the DOM. */
	clear(): void {
		this.isStarting = true;
		this.unwritten.clear();
		for (const screen of this.screens.values()) screen.clear();
	}

	/** Sends the terminals' sizes to a newly started simulation. */
	sendSizes(): void {
		this.isStarting = false;
		for (const screen of this.screens.values()) screen.sendSize();
	}

	dispose(): void {
		for (const screen of this.screens.values()) screen.dispose();
		this.screens.clear();
		this.unwritten.clear();
	}
}

function useWidths(terminal: Terminal): void {
	if (!CHARACTER_WIDTHS.loaded) return;
	terminal.loadAddon(new CHARACTER_WIDTHS.loaded.Unicode11Addon());
	terminal.unicode.activeVersion = '11';
}
