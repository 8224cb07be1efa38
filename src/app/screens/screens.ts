import '@xterm/xterm/css/xterm.css';
import { TERMINAL } from './parts.ts';
import type { Token } from './carried.ts';
import type { Typed } from './early/early-terminal.ts';
import type { LiveScreens } from './live-screens.ts';
import type { Mention, Thing } from './mention.ts';

export interface ScreenListener {
	input(machine: string, text: string): void;
	resized(machine: string, columns: number, rows: number): void;
	/** So many characters have been drawn. */
	drawn(machine: string, length: number): void;
	/** Text that was pasted, before it is sent. */
	pasted(machine: string, text: string): void;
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
}

/** The terminals of one world: `LiveScreens`, which has xterm, and until that has loaded, what it has to do then. */
export class Screens {
	private live: LiveScreens | undefined;
	private shown: ScreenLook;
	private readonly waiting: ((live: LiveScreens) => void)[] = [];

	constructor(
		private readonly listener: ScreenListener,
		private readonly look: ScreenLook
	) {
		this.shown = { ...look };
	}

	setLook({ ground, scale, reader }: ScreenLook): void {
		const before = this.shown;
		this.shown = { ground, scale, reader };
		if (ground !== before.ground) this.do((live) => live.setGround(ground));
		if (scale !== before.scale) this.do((live) => live.setScale(scale));
		if (reader !== before.reader) this.do((live) => live.setReader(reader));
	}

	write(machine: string, text: string): void {
		this.do((live) => live.write(machine, text));
	}

	rewrite(machine: string, text: string, before?: string): void {
		this.do((live) => live.rewrite(machine, text, before));
	}

	showFrom(machine: string, quotes: readonly string[]): void {
		this.do((live) => live.showFrom(machine, quotes));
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
		await this.ready?.copy(machine);
	}

	line(machine: string): string {
		return this.ready?.line(machine) ?? '';
	}

	focus(machine: string): void {
		this.do((live) => live.focus(machine));
	}

	type(machine: string, text: string): void {
		this.do((live) => live.type(machine, text));
	}

	receive(machine: string, typed: Typed): void {
		this.do((live) => live.receive(machine, typed));
	}

	firstColumns(machine: string): { rows: string[]; height: number } {
		return this.ready?.firstColumns(machine) ?? { rows: [], height: 0 };
	}

	onDrawn(machine: string, listener: () => void): () => void {
		return this.ready?.onDrawn(machine, listener) ?? (() => {});
	}

	text(machine: string): string {
		return this.ready?.text(machine) ?? '';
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
