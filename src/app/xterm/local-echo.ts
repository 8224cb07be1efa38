import type { Terminal } from '@xterm/xterm';

/**
 * How long to wait for the shell's echo before erasing locally echoed characters. A powered-off machine never echoes.
 */
const ECHO_TIMEOUT_MS = 1000;

/** The part of xterm's `Terminal` that `LocalEcho` uses. */
export type Screen = Pick<Terminal, 'cols' | 'write'> & {
	modes: Pick<Terminal['modes'], 'bracketedPasteMode'>;
	buffer: {
		active: Pick<Terminal['buffer']['active'], 'type' | 'baseY' | 'cursorX' | 'cursorY'> & {
			getLine(y: number): { translateToString(trimRight: boolean): string } | undefined;
		};
	};
};

/**
 * Draws characters typed at the end of a command line immediately, and then strips them from the shell's echo. This
 * hides the round trip to the worker, and doesn't change the final screen.
 */
export class LocalEcho {
	/** Characters that were drawn locally, but that the shell hasn't echoed yet. */
	private unconfirmed = '';
	/**
	 * The last character typed while local echo is disabled. If the shell echoes it unchanged, local echo is enabled
	 * again.
	 */
	private probe: string | undefined;
	private isTrusted = true;
	private timer: ReturnType<typeof setTimeout> | undefined;

	constructor(private readonly screen: Screen) {}

	/** Echoes typed text if possible. Call this before sending the text to the shell. */
	type(text: string): void {
		this.probe = undefined;
		if (!/^[ -~]$/.test(text) || !this.isAtEndOfPrompt()) return;
		if (!this.isTrusted) {
			this.probe = text;
			return;
		}
		this.unconfirmed += text;
		this.screen.write(text);
		clearTimeout(this.timer);
		this.timer = setTimeout(() => {
			this.isTrusted = false;
			this.screen.write(this.rollBack());
		}, ECHO_TIMEOUT_MS);
	}

	/** Returns the shell's output without the characters that were already drawn locally. */
	stripEcho(printed: string): string {
		if (printed === this.probe) this.isTrusted = true;
		const { unconfirmed: ahead } = this;
		if (ahead === '') return printed;
		let same = 0;
		while (same < ahead.length && ahead[same] === printed[same]) same++;
		this.unconfirmed = ahead.slice(same);
		// The output matches so far, so wait for the rest of the echo.
		if (this.unconfirmed !== '' && same === printed.length) return '';
		if (this.unconfirmed !== '') this.isTrusted = false;
		return this.rollBack() + printed.slice(same);
	}

	/** Returns the escape sequence that erases the characters that the shell hasn't echoed. */
	rollBack(): string {
		clearTimeout(this.timer);
		const { length } = this.unconfirmed;
		this.unconfirmed = '';
		return length === 0 ? '' : `${'\b'.repeat(length)}\x1b[K`;
	}

	/**
	 * Returns true if the cursor is at the end of a command line. Bracketed paste mode indicates that the shell is at a
	 * prompt.
	 */
	private isAtEndOfPrompt(): boolean {
		const { cols, modes, buffer } = this.screen;
		const { active } = buffer;
		if (!modes.bracketedPasteMode || active.type !== 'normal') return false;
		if (active.cursorX === 0 || active.cursorX >= cols - 1) return false;
		const line = active.getLine(active.baseY + active.cursorY)?.translateToString(true) ?? '';
		return line.length <= active.cursorX;
	}
}
