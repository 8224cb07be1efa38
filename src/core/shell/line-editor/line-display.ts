import { cellWidth, graphemes, visibleEcho, visibleText } from '../terminal/graphemes.ts';

interface Position {
	row: number;
	column: number;
}

/** The screen position of each character, relative to the start of the prompt's last line. */
interface Layout {
	characters: string[];
	positions: Position[];
	/** Indices of wide characters that didn't fit at the end of a row, and left a blank cell there. */
	wrapped: Set<number>;
	end: Position;
}

/**
 * Draws the line being edited, sending only the changes, like readline's redisplay. All cursor movement is relative, so
 * the prompt can be anywhere on the screen.
 */
export class LineDisplay {
	private prompt = '';
	private shown: Layout = { characters: [], positions: [], wrapped: new Set(), end: { row: 0, column: 0 } };
	private cursor: Position = { row: 0, column: 0 };

	constructor(
		private readonly show: (text: string) => void,
		private readonly columns: () => number
	) {}

	/** Draws the prompt and starts an empty input line. The cursor must be at the left margin. */
	start(prompt: string): void {
		const lines = prompt.split('\n');
		this.prompt = lines.at(-1)!;
		this.show(prompt.split('\x01').join('').split('\x02').join(''));
		this.shown = this.layout('');
		this.cursor = this.shown.end;
		if (this.cursor.column === 0 && visibleText(this.prompt) !== '') this.show(' \r');
	}

	/** Updates the display to show `text`, with the cursor at `index` (in code units). */
	refresh(text: string, index: number): void {
		const next = this.layout(text);
		let same = 0;
		while (same < next.characters.length && next.characters[same] === this.shown.characters[same]) same++;
		if (same < next.characters.length || same < this.shown.characters.length) {
			const from = next.positions[same] ?? next.end;
			this.moveTo(next.wrapped.has(same) ? { row: from.row - 1, column: this.columns() - 1 } : from);
			this.show(this.text(next, same));
			this.cursor = next.end;
			const { end } = this.shown;
			if (end.row > next.end.row) this.show('\x1b[J');
			else if (end.row === next.end.row && end.column > next.end.column) this.show('\x1b[K');
			this.shown = next;
		}
		const at = graphemes(text.slice(0, index)).length;
		this.moveTo(next.positions[at] ?? next.end);
	}

	/** Replaces the displayed prompt, for example during a Ctrl-R search. */
	replacePrompt(prompt: string): void {
		this.moveTo({ row: 0, column: 0 });
		this.show('\x1b[J');
		this.start(prompt);
	}

	/** Inserts complete lines above the prompt's last line, then redraws the prompt and input. */
	showAbove(lines: string): void {
		const { shown, cursor } = this;
		this.moveTo({ row: 0, column: 0 });
		this.show(`\x1b[J${lines}`);
		this.start(this.prompt);
		this.refresh(shown.characters.join(''), 0);
		this.moveTo(cursor);
	}

	/** Moves the cursor to a new row below the input. */
	finish(): void {
		this.moveTo(this.shown.end);
		this.show('\r\n');
	}

	/** Redraws the prompt and input after a resize, because the terminal has rewrapped the rows. */
	resized(text: string, index: number): void {
		const now = this.layout(text);
		const at = now.positions[graphemes(text.slice(0, index)).length] ?? now.end;
		this.cursor = at;
		this.moveTo({ row: 0, column: 0 });
		this.show('\x1b[J');
		this.start(this.prompt);
		this.refresh(text, index);
	}

	/**
	 * Draws the prompt and input from scratch, for example after Ctrl-L. The cursor must be at the start of an empty row.
	 */
	redraw(prompt: string, text: string, index: number): void {
		this.start(prompt);
		this.refresh(text, index);
	}

	private text(layout: Layout, from: number): string {
		let out = '';
		for (let i = from; i < layout.characters.length; i++) {
			const character = layout.characters[i]!;
			const followsFullRow = i > from && layout.positions[i]!.column === 0 && layout.characters[i - 1] !== '\n';
			if (character === '\n' && followsFullRow) out += ' \r';
			if (layout.wrapped.has(i)) out += '\x1b[K';
			out += character === '\n' ? '\x1b[K\r\n' : visibleEcho(character);
		}
		// Terminals defer wrapping at the right margin, so force the wrap with a space and \r.
		if (layout.end.column === 0 && layout.characters.length > from && layout.characters.at(-1) !== '\n') out += ' \r';
		return out;
	}

	private layout(text: string): Layout {
		const columns = Math.max(2, this.columns());
		const characters = graphemes(text);
		const positions: Position[] = [];
		const wrapped = new Set<number>();
		let row = 0;
		let column = 0;
		const advance = (width: number): void => {
			if (column + width > columns) {
				row++;
				column = 0;
			}
			column += width;
			if (column >= columns) {
				row++;
				column = 0;
			}
		};
		for (const character of graphemes(visibleText(this.prompt))) advance(cellWidth(character));
		for (const character of characters) {
			const width = character === '\n' ? 0 : cellWidth(visibleEcho(character));
			if (column + width > columns) {
				wrapped.add(positions.length);
				row++;
				column = 0;
			}
			positions.push({ row, column });
			if (character === '\n') {
				row++;
				column = 0;
			} else advance(width);
		}
		return { characters, positions, wrapped, end: { row, column } };
	}

	private moveTo(position: Position): void {
		const down = position.row - this.cursor.row;
		if (down < 0) this.show(down === -1 ? '\x1b[A' : `\x1b[${-down}A`);
		if (down > 0) this.show(down === 1 ? '\x1b[B' : `\x1b[${down}B`);
		const right = position.column - this.cursor.column;
		if (right !== 0) {
			if (position.column === 0) this.show('\r');
			else if (right < 0) this.show(right >= -4 ? '\b'.repeat(-right) : `\x1b[${-right}D`);
			else this.show(right === 1 ? '\x1b[C' : `\x1b[${right}C`);
		}
		this.cursor = position;
	}
}
