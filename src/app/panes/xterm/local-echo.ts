import type { Terminal } from '@xterm/xterm';

/** A shell that hasn't printed a letter by then won't, such as that of a machine without power. */
const LIMIT_MS = 1000;

/** What this needs of a terminal. */
export type Screen = Pick<Terminal, 'cols' | 'write'> & {
	modes: Pick<Terminal['modes'], 'bracketedPasteMode'>;
	buffer: {
		active: Pick<Terminal['buffer']['active'], 'type' | 'baseY' | 'cursorX' | 'cursorY'> & {
			getLine(y: number): { translateToString(trimRight: boolean): string } | undefined;
		};
	};
};

/**
 * Draws a letter at the end of a prompt's line as soon as it's typed, and leaves it out of what the shell prints then. The
 * shell runs in the worker, so on a slow machine its own echo comes a frame later. The screen ends up the same as without this.
 */
export class LocalEcho {
	/** Letters that are drawn, and that the shell hasn't printed yet. */
	private ahead = '';
	/** The last letter typed, while the shell has to show first that it prints letters as they are. */
	private tested: string | undefined;
	private isTrusted = true;
	private timer: ReturnType<typeof setTimeout> | undefined;

	constructor(private readonly screen: Screen) {}

	/** @param text what has just been typed, before the shell gets it */
	type(text: string): void {
		this.tested = undefined;
		if (!/^[ -~]$/.test(text) || !this.isAtEndOfPrompt()) return;
		if (!this.isTrusted) {
			this.tested = text;
			return;
		}
		this.ahead += text;
		this.screen.write(text);
		clearTimeout(this.timer);
		this.timer = setTimeout(() => {
			this.isTrusted = false;
			this.screen.write(this.takeBack());
		}, LIMIT_MS);
	}

	/** @returns what remains to be written of what the shell has printed */
	rest(printed: string): string {
		if (printed === this.tested) this.isTrusted = true;
		const { ahead } = this;
		if (ahead === '') return printed;
		let same = 0;
		while (same < ahead.length && ahead[same] === printed[same]) same++;
		this.ahead = ahead.slice(same);
		// The other letters are still on their way.
		if (this.ahead !== '' && same === printed.length) return '';
		if (this.ahead !== '') this.isTrusted = false;
		return this.takeBack() + printed.slice(same);
	}

	/** @returns what removes the letters that the shell hasn't printed */
	takeBack(): string {
		clearTimeout(this.timer);
		const { length } = this.ahead;
		this.ahead = '';
		return length === 0 ? '' : `${'\b'.repeat(length)}\x1b[K`;
	}

	/** Only a shell that waits for a command asks for marks around what's pasted. */
	private isAtEndOfPrompt(): boolean {
		const { cols, modes, buffer } = this.screen;
		const { active } = buffer;
		if (!modes.bracketedPasteMode || active.type !== 'normal') return false;
		if (active.cursorX === 0 || active.cursorX >= cols - 1) return false;
		const line = active.getLine(active.baseY + active.cursorY)?.translateToString(true) ?? '';
		return line.length <= active.cursorX;
	}
}
