import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { LocalEcho } from '../../../src/app/xterm/local-echo.ts';

/** A fake terminal row, with only the features that a line editor uses. */
class Row {
	cols = 40;
	cells: string[] = [];
	at = 0;
	modes = { bracketedPasteMode: true };

	get buffer() {
		return {
			active: {
				type: 'normal' as const,
				baseY: 0,
				cursorX: this.at,
				cursorY: 0,
				getLine: () => ({ translateToString: () => this.text.trimEnd() })
			}
		};
	}

	get text(): string {
		return Array.from(this.cells, (cell) => cell ?? ' ').join('');
	}

	write(text: string): void {
		for (const part of text.match(/\x1b\[K|\x1b\[D|\x1b\[C|[^]/g) ?? []) {
			if (part === '\b' || part === '\x1b[D') this.at--;
			else if (part === '\x1b[C') this.at++;
			else if (part === '\x1b[K') this.cells.length = this.at;
			else if (part === '\r') this.at = 0;
			else this.cells[this.at++] = part;
		}
	}
}

let row: Row;
let echo: LocalEcho;
const prints = (text: string): void => row.write(echo.stripEcho(text));

beforeEach(() => {
	vi.useFakeTimers();
	row = new Row();
	echo = new LocalEcho(row);
	prints('$ ');
});
afterEach(() => vi.useRealTimers());

describe('the echo of typed letters', () => {
	it('is drawn at once, and not again when the shell prints it', () => {
		echo.type('l');
		echo.type('s');
		expect(row.text).toBe('$ ls');
		prints('l');
		expect(row.text).toBe('$ ls');
		prints('s -l');
		expect(row.text).toBe('$ ls -l');
	});

	it('is replaced if the shell prints something else', () => {
		echo.type('l');
		echo.type('s');
		prints('l\r(search)');
		expect(row.text).toBe('(search)');
		expect(row.at).toBe(8);
		prints(' s');
		expect(row.text).toBe('(search) s');
	});

	it('is off until the shell has echoed a character unchanged', () => {
		echo.type('x');
		prints('y');
		expect(row.text).toBe('$ y');
		echo.type('a');
		expect(row.text).toBe('$ y');
		prints('a');
		echo.type('b');
		expect(row.text).toBe('$ yab');
	});

	it('is removed if the shell prints nothing', () => {
		echo.type('x');
		vi.advanceTimersByTime(1000);
		expect(row.text).toBe('$ ');
		expect(row.at).toBe(2);
	});

	it('is off in the middle of a line, for other keys, and while a program is reading input', () => {
		prints('ab\b');
		echo.type('x');
		expect(row.text).toBe('$ ab');
		prints('\x1b[C');
		for (const key of ['\r', '\x03', '\x1b[A', 'é', 'two']) echo.type(key);
		row.modes.bracketedPasteMode = false;
		echo.type('s');
		expect(row.text).toBe('$ ab');
	});
});
