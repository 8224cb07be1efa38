import { Terminal } from '@xterm/xterm';
import { CHARACTER_WIDTHS } from './parts.ts';
import { Screen } from './screen.ts';
import type { ScreenListener, ScreenLook } from './screens.ts';
import { loadNotesFor, withTranslatedNotes } from './translated-notes.ts';

/**
 * Some characters are wider or narrower since Unicode 11 than xterm believes by itself, such as emoji. Up to U+0486 there are
 * none, nor among punctuation and box drawings.
 */
const MAY_DIFFER = /[^\0-\u0486\u2010-\u2063\u2500-\u259f]/;

export { Terminal };

/** One xterm for each machine. They live as long as the world, shown or not, so that nothing printed is lost. */
export class LiveScreens {
	/** Between two worlds. */
	isStarting = false;
	private readonly screens = new Map<string, Screen>();
	/** What machines without a terminal have printed. */
	private readonly unwritten = new Map<string, string[]>();
	/** The machine whose terminal was to get the focus, and is not in the page yet. */
	private awaited = '';
	/** Settles when xterm knows today's widths, or can't learn them. undefined: nothing has needed them. */
	private widths: Promise<void> | undefined;
	private hasWidths = false;
	/** The last of the writes that are waiting for something to load. */
	private lastWaiting: Promise<void> | undefined;

	constructor(
		readonly listener: ScreenListener,
		public look: ScreenLook
	) {}

	/** The machine's terminal, which is made when it's first needed. */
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

	setLook(look: ScreenLook): void {
		const before = this.look;
		this.look = look;
		for (const screen of this.screens.values()) screen.takeLook(before);
	}

	write(machine: string, text: string): void {
		const screen = this.screens.get(machine);
		if (!screen) return this.writeLater(machine, text);
		if (MAY_DIFFER.test(text)) this.widths ??= this.learnWidths();
		screen.write(text);
	}

	/** Several machines begin at once. Each gets its terminal in a task of its own, so that keys aren't held up. */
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

	/** Writes at once, or after everything else that waits for widths or for the translations of notes. */
	inTurn(text: string, write: (shown: string) => void): void {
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

	private async learnWidths(): Promise<void> {
		await CHARACTER_WIDTHS.request().catch(() => {});
		for (const { terminal } of this.screens.values()) useWidths(terminal);
		this.hasWidths = true;
	}

	/** Whether the machine's terminal has been shown before. */
	isOpen(machine: string): boolean {
		return this.screens.get(machine)?.terminal.element !== undefined;
	}

	/** What it takes to open a terminal before it's shown, in parts that each get a task. The page's first one takes longest. */
	opening(machine: string, place: HTMLElement): (() => void)[] {
		const openLater = (): void => {
			const screen = this.of(machine);
			screen.open(place);
			if (this.awaited !== machine) return screen.drawCursor();
			// Keys may be waiting, and their command needs the terminal's size.
			screen.fit();
			this.focus(machine);
		};
		if ([...this.screens.values()].some(({ terminal }) => terminal.element)) return [openLater];
		return [
			// xterm measures letters like this.
			() => void document.createElement('canvas').getContext('2d')?.measureText('W'),
			() => void this.of(machine),
			() => void this.of(machine).open(place),
			() => this.of(machine).drawCursor()
		];
	}

	/** Shows the machine's terminal in `place` and fits it. */
	show(machine: string, place: HTMLElement, label: string): void {
		const screen = this.of(machine);
		if (screen.open(place)) screen.drawCursor();
		screen.terminal.textarea?.setAttribute('aria-label', label);
		screen.terminal.textarea?.setAttribute('aria-describedby', 'leave-terminal');
		screen.fit();
		if (this.awaited === machine) this.focus(machine);
	}

	fit(machine: string): void {
		this.screens.get(machine)?.fit();
	}

	/** Moves the focus into a terminal; as soon as it is shown, if it is about to be. */
	focus(machine: string): void {
		const { terminal } = this.of(machine);
		const isShown = terminal.element?.isConnected ?? false;
		this.awaited = isShown ? '' : machine;
		if (isShown) terminal.focus();
	}

	/** The end of each terminal's text, by machine. */
	lastRows(): Record<string, string> {
		return Object.fromEntries([...this.screens].map(([machine, screen]) => [machine, screen.lastRows]));
	}

	/** A new world: blank screens, same places. */
	clear(): void {
		this.isStarting = true;
		this.unwritten.clear();
		for (const screen of this.screens.values()) screen.clear();
	}

	/** Tells a new world how large the screens are. */
	announce(): void {
		this.isStarting = false;
		for (const screen of this.screens.values()) screen.announce();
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
