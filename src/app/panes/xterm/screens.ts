import '@xterm/xterm/css/xterm.css';
import type { Language } from '../../../core/locale/languages.ts';
import { TERMINAL } from './parts.ts';
import type { Token } from './carried.ts';
import type { Typed } from './early/early-terminal.ts';
import type { EditedLine } from './edited-line.ts';
import type { LiveScreens } from './live-screens.ts';
import type { Mention, Thing } from './mention.ts';
import type { Sight, Way } from './sight.ts';

export interface ScreenListener {
	input(machine: string, text: string): void;
	resized(machine: string, columns: number, rows: number): void;
	/** So many characters have been drawn. */
	drawn(machine: string, length: number): void;
	/** Text that was pasted, before it is sent. */
	pasted(machine: string, text: string): void;
	/** What stands at the prompt now; undefined: there's no prompt. */
	edits(machine: string, line: EditedLine | undefined): void;
	/** Names in a line that have a mark in a diagram. */
	mentions(text: string): Mention[];
	/** The pointer is over such a name; undefined: over none. */
	over(thing: Thing | undefined): void;
	/** Such a name was clicked. */
	picked(thing: Thing): void;
	/** The last token among what is shown. */
	token(machine: string, token: Token): void;
	/** What a screen reader should read out. `more`: lines that were left out. */
	say(machine: string, text: string, more: number): void;
	/** So many lines were copied; undefined: the browser refused. */
	copied(lines: number | undefined): void;
	/** F2 was pressed: types the token of another machine. @returns whether there's one */
	carry(machine: string): boolean;
}

export interface ScreenLook {
	ground: 'light' | 'dark';
	/** For screen readers. */
	reader: boolean;
	/** How much larger than usual letters are. */
	scale: number;
	/** Of Swarmlab's own notes. */
	language: Language;
}

/** The terminals of one world: `LiveScreens`, which has xterm, and until that has loaded, what it has to do then. */
export class Screens {
	private live: LiveScreens | undefined;
	private readonly waiting: ((live: LiveScreens) => void)[] = [];

	constructor(
		private readonly listener: ScreenListener,
		private look: ScreenLook
	) {}

	setLook(look: ScreenLook): void {
		this.look = look;
		this.live?.setLook(look);
	}

	write(machine: string, text: string): void {
		this.do((live) => live.write(machine, text));
	}

	rewrite(machine: string, text: string, before?: string): void {
		this.do((live) => live.of(machine).rewrite(text, before));
	}

	/** What's printed next won't be scrolled past its beginning, or past what the lesson quotes from it. */
	showFrom(machine: string, quotes: readonly string[]): void {
		this.do((live) => live.of(machine).showFrom(quotes));
	}

	/** Whether the machine's terminal has been shown before. */
	isOpen(machine: string): boolean {
		return this.ready?.isOpen(machine) ?? false;
	}

	opening(machine: string, place: HTMLElement): (() => void)[] {
		return this.ready?.opening(machine, place) ?? [];
	}

	show(machine: string, place: HTMLElement, label: string): void {
		this.do((live) => live.show(machine, place, label));
	}

	fit(machine: string): void {
		this.do((live) => live.fit(machine));
	}

	async copy(machine: string): Promise<void> {
		await this.ready?.of(machine).copy();
	}

	line(machine: string): string {
		return this.ready?.of(machine).line ?? '';
	}

	focus(machine: string): void {
		// After a reload, a preview takes the keys until the cluster has caught up.
		const preview = document.querySelector<HTMLElement>(`[data-preview="${CSS.escape(machine)}"] textarea`);
		if (preview) preview.focus();
		else this.do((live) => live.focus(machine));
	}

	type(machine: string, text: string): void {
		this.do((live) => live.of(machine).type(text));
	}

	/** Takes what was typed before the terminal was there. */
	receive(machine: string, { text, pasted }: Typed): void {
		if (pasted !== undefined) this.listener.pasted(machine, pasted);
		this.do((live) => live.of(machine).send(text));
	}

	scroll(machine: string, way: Way): void {
		this.ready?.of(machine).viewport.scroll(way);
	}

	showCursor(machine: string): void {
		this.ready?.of(machine).viewport.showCursor();
	}

	/** Tells what's in view of the terminal in `place`. @returns how to stop */
	watch(machine: string, place: HTMLElement, watcher: (sight: Sight) => void): () => void {
		return this.ready?.of(machine).viewport.watch(place, watcher) ?? (() => {});
	}

	/** Told whenever the screen has changed. @returns how to stop */
	onDrawn(machine: string, listener: () => void): () => void {
		const drawn = this.ready?.of(machine).terminal.onRender(listener);
		return () => drawn?.dispose();
	}

	text(machine: string): string {
		return this.ready?.of(machine).text ?? '';
	}

	lastRows(): Record<string, string> {
		return this.ready?.lastRows() ?? {};
	}

	clear(): void {
		// Not yet a reason to load them: a new sandbox draws its page first.
		if (this.ready) this.ready.clear();
		else this.waiting.push((live) => live.clear());
	}

	announce(): void {
		this.do((live) => live.announce());
	}

	dispose(): void {
		this.do((live) => live.dispose());
	}

	private do(what: (live: LiveScreens) => void): void {
		const { ready } = this;
		if (ready) return what(ready);
		this.waiting.push(what);
		// If it can't be loaded, the page says so, and the next call tries again.
		TERMINAL.request().then(
			() => void this.ready,
			() => {}
		);
	}

	private get ready(): LiveScreens | undefined {
		if (!this.live && TERMINAL.loaded) {
			this.live = new TERMINAL.loaded.LiveScreens(this.listener, this.look);
			for (const what of this.waiting.splice(0)) what(this.live);
		}
		return this.live;
	}
}
