import type { TypedInput } from './early-terminal.ts';

/**
 * A minimal line editor for the placeholder terminal. It stops updating after a key that it can't emulate, such as Tab.
 */
export class TypedLine {
	/** The lines already submitted, each ending with a newline. */
	private above = '';
	private before = '';
	private after = '';
	private isKnown = true;

	/** True once Enter has been pressed. Further typing is only echoed, as it is while a command runs. */
	get isRunning(): boolean {
		return this.above !== '';
	}

	/** The text before, under and after the cursor. */
	get shown(): readonly [before: string, cursor: string, after: string] {
		const [cursor = ' ', ...after] = this.after;
		return [this.above + this.before, cursor, after.join('')];
	}

	/** The first submitted line, or the current line if Enter hasn't been pressed yet. */
	get first(): string {
		return this.isRunning ? this.above.slice(0, this.above.indexOf('\n')) : this.before + this.after;
	}

	take({ text, pasted }: TypedInput): void {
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

	/** Applies an editing key. Returns false if the key isn't supported. */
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
