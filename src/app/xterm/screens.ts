import '@xterm/xterm/css/xterm.css';
import type { Language } from '../../core/locale/languages.ts';
import { CELL, FONT_SIZE } from './font.ts';
import { TERMINAL } from './lazy.ts';
import type { Token } from './tokens.ts';
import type { TypedInput } from './early/early-terminal.ts';
import type { EditedLine } from './edited-line.ts';
import type { LiveScreens } from './live-screens.ts';
import type { Mention, ClusterObject } from './mention.ts';
import type { ViewportState, ScrollDirection } from './scrolling/viewport-state.ts';

export interface ScreenListener {
	/** @param isOverdue true for a command that was entered while the page was loading */
	input(machine: string, text: string, isOverdue?: boolean): void;
	resized(machine: string, columns: number, rows: number): void;
	/** Called when `length` characters of output have been rendered. */
	drawn(machine: string, length: number): void;
	/** Called with pasted text before it's sent to the machine. */
	pasted(machine: string, text: string): void;
	/** Called with the current command line, or undefined if there's no prompt. */
	lineChanged(machine: string, line: EditedLine | undefined): void;
	/** Finds the machines, services and tasks that are named in a line. */
	mentions(text: string): Mention[];
	/** Called when the pointer enters a linked name, and with undefined when it leaves. */
	over(thing: ClusterObject | undefined): void;
	/** Called when a linked name is clicked. */
	picked(thing: ClusterObject): void;
	/** Called with the last token found in the terminal's recent output. */
	token(machine: string, token: Token): void;
	/** Called with the number of copied lines, or undefined if the browser denied clipboard access. */
	copied(lines: number | undefined): void;
	/** Handles F2 by typing a token from another terminal. Returns false if there's no token. */
	insertToken(machine: string): boolean;
	/** Returns true if the page has a control that adds a machine, to which a note can point. */
	offersMachines(): boolean;
}

export interface ScreenAppearance {
	ground: 'light' | 'dark';
	/** The font size multiplier. */
	scale: number;
	/** The language of Swarmlab's own notes in the terminal. */
	language: Language;
}

/** A proxy for `LiveScreens` that queues calls until xterm.js has loaded. */
export class Screens {
	private live: LiveScreens | undefined;
	private readonly waiting: ((live: LiveScreens) => void)[] = [];

	constructor(
		private readonly listener: ScreenListener,
		private look: ScreenAppearance
	) {}

	setAppearance(look: ScreenAppearance): void {
		this.look = look;
		this.live?.setAppearance(look);
	}

	write(machine: string, text: string): void {
		this.whenLoaded((live) => live.write(machine, text));
	}

	rewrite(machine: string, text: string, before?: string): void {
		this.whenLoaded((live) => live.of(machine).rewrite(text, before));
	}

	/** After the next command finishes, scrolls to the start of its output or to the first of the `quotes`. */
	showFrom(machine: string, quotes: readonly string[]): void {
		this.whenLoaded((live) => live.of(machine).showFrom(quotes));
	}

	/** Whether the machine's terminal has been shown before. */
	isOpen(machine: string): boolean {
		return this.ready?.isOpen(machine) ?? false;
	}

	openSteps(machine: string, container: HTMLElement): (() => void)[] {
		return this.ready?.openSteps(machine, container) ?? [];
	}

	show(machine: string, container: HTMLElement, label: string): void {
		this.whenLoaded((live) => live.show(machine, container, label));
	}

	fit(machine: string): void {
		this.whenLoaded((live) => live.fit(machine));
	}

	async copy(machine: string): Promise<void> {
		await this.ready?.of(machine).copy();
	}

	line(machine: string): string {
		return this.ready?.of(machine).line ?? '';
	}

	focus(machine: string): void {
		// After a reload, the preview receives keyboard input until the replay has finished.
		const preview = document.querySelector<HTMLElement>(`[data-preview="${CSS.escape(machine)}"] textarea`);
		if (preview) preview.focus();
		else this.whenLoaded((live) => live.focus(machine));
	}

	type(machine: string, text: string): void {
		this.whenLoaded((live) => live.of(machine).type(text));
	}

	/** Sends input that was typed into the placeholder terminal. */
	receive(machine: string, { text, pasted }: TypedInput): void {
		if (pasted !== undefined) this.listener.pasted(machine, pasted);
		this.listener.input(machine, text, text.includes('\r'));
	}

	/** Tells a machine roughly how large its terminal will be. The terminal corrects that when it opens. */
	estimateSize(machine: string, { clientWidth, clientHeight }: HTMLElement): void {
		const size = FONT_SIZE * this.look.scale;
		const [columns, rows] = [clientWidth / (size * CELL.width), clientHeight / (size * CELL.height)];
		if (columns >= 2 && rows >= 1) this.listener.resized(machine, Math.floor(columns), Math.floor(rows));
	}

	scroll(machine: string, direction: ScrollDirection): void {
		this.ready?.of(machine).viewport.scroll(direction);
	}

	showCursor(machine: string): void {
		this.ready?.of(machine).viewport.showCursor();
	}

	/** Subscribes to changes of a terminal's viewport. Returns an unsubscribe function. */
	watch(machine: string, container: HTMLElement, watcher: (sight: ViewportState) => void): () => void {
		return this.ready?.of(machine).viewport.watch(container, watcher) ?? (() => {});
	}

	/** Calls the listener after each render. Returns an unsubscribe function. */
	onDrawn(machine: string, listener: () => void): () => void {
		const drawn = this.ready?.of(machine).terminal.onRender(listener);
		return () => drawn?.dispose();
	}

	text(machine: string): string {
		return this.ready?.of(machine).text ?? '';
	}

	lastOutput(machine: string): string {
		return this.ready?.of(machine).lastOutput ?? '';
	}

	lastRows(): Record<string, string> {
		return this.ready?.lastRows() ?? {};
	}

	clear(): void {
		// Don't load xterm.js just to clear the screens, so that a new sandbox renders its page first.
		if (this.ready) this.ready.clear();
		else this.waiting.push((live) => live.clear());
	}

	sendSizes(): void {
		this.whenLoaded((live) => live.sendSizes());
	}

	dispose(): void {
		this.whenLoaded((live) => live.dispose());
	}

	private whenLoaded(action: (live: LiveScreens) => void): void {
		const { ready } = this;
		if (ready) return action(ready);
		this.waiting.push(action);
		// A load failure is reported elsewhere, and the next call retries.
		TERMINAL.request().then(
			() => void this.ready,
			() => {}
		);
	}

	private get ready(): LiveScreens | undefined {
		if (!this.live && TERMINAL.loaded) {
			this.live = new TERMINAL.loaded.LiveScreens(this.listener, this.look);
			for (const action of this.waiting.splice(0)) action(this.live);
		}
		return this.live;
	}
}
