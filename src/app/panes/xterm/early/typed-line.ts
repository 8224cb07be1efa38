import type { Typed } from './early-terminal.ts';

/**
 * The line at a prompt while nothing can respond to it: what simple keys do to it. After any other key, such as Tab, it stays
 * as it is, because only the shell knows what comes of that.
 */
export class TypedLine {
	/** The lines above, each with its Enter. */
	private above = '';
	private before = '';
	private after = '';
	private isKnown = true;

	/** After Enter. The terminal then shows what's typed, but nobody reads it yet. */
	get isRunning(): boolean {
		return this.above !== '';
	}

	/** What comes before, under and after the cursor. */
	get shown(): readonly [before: string, cursor: string, after: string] {
		const [cursor = ' ', ...after] = this.after;
		return [this.above + this.before, cursor, after.join('')];
	}

	/** The line that runs first, or the whole one while there was no Enter. */
	get first(): string {
		return this.isRunning ? this.above.slice(0, this.above.indexOf('\n')) : this.before + this.after;
	}

	take({ text, pasted }: Typed): void {
		if (!this.isKnown) return;
		if (pasted !== undefined || !/[\0-\x1f\x7f]/.test(text)) {
			this.before += pasted ?? text;
			return;
		}
		switch (text) {
			case '\r':
				this.above += `${this.before + this.after}\n`;
				this.before = this.after = '';
				return;
			case '\x7f':
				this.before = [...this.before].slice(0, -1).join('');
				return;
			default:
		}
		if (!this.isRunning && this.edit(text)) return;
		this.isKnown = false;
	}

	/** @returns false for a key that it doesn't know */
	private edit(key: string): boolean {
		const { before, after } = this;
		const line = before + after;
		switch (key) {
			case '\x1b[D':
				this.place(line, [...before].slice(0, -1).join('').length);
				return true;
			case '\x1b[C':
				this.place(line, before.length + ([...after][0]?.length ?? 0));
				return true;
			case '\x01':
			case '\x1b[H':
				this.place(line, 0);
				return true;
			case '\x05':
			case '\x1b[F':
				this.place(line, line.length);
				return true;
			case '\x15':
				this.before = '';
				return true;
			case '\x0b':
				this.after = '';
				return true;
			case '\x1b[3~':
				this.after = [...after].slice(1).join('');
				return true;
			default:
				return false;
		}
	}

	private place(line: string, at: number): void {
		this.before = line.slice(0, at);
		this.after = line.slice(at);
	}
}
