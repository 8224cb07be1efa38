import { cellWidth, graphemes } from '../../shell/terminal/graphemes.ts';

/** The text being edited, and the cursor in it. */
export class Buffer {
	/** The lines of the text. If the text ends with a newline, the last entry is empty. */
	lines: string[];
	row = 0;
	/** Cursor offset in the current line, always on a grapheme boundary. */
	column = 0;
	isChanged = false;
	private cut: string[] = [];
	/** True if the last action was a cut. Consecutive cuts accumulate in the cut buffer. */
	private isCutting = false;

	constructor(text: string) {
		this.lines = text.split('\n');
	}

	/** The text to save. Like nano, we add a final newline if it is missing. */
	get text(): string {
		const text = this.lines.join('\n');
		return text === '' ? '' : text.endsWith('\n') ? text : `${text}\n`;
	}

	get line(): string {
		return this.lines[this.row]!;
	}

	insert(text: string): void {
		const [first = '', ...others] = text.split('\n');
		const after = this.line.slice(this.column);
		this.replaceLine(this.line.slice(0, this.column) + first);
		this.column += first.length;
		if (others.length > 0) {
			this.lines.splice(this.row + 1, 0, ...others);
			this.row += others.length;
			this.column = others.at(-1)!.length;
		}
		this.replaceLine(this.line + after);
	}

	/** Deletes the character after the cursor. At the end of a line, joins it with the next line. */
	deleteNext(): void {
		const { line, column } = this;
		if (column < line.length) {
			this.replaceLine(line.slice(0, column) + line.slice(column + graphemes(line.slice(column))[0]!.length));
		} else if (this.row < this.lines.length - 1) {
			this.replaceLine(line + this.lines[this.row + 1]!);
			this.lines.splice(this.row + 1, 1);
		}
	}

	deleteBefore(): void {
		if (this.row === 0 && this.column === 0) return;
		this.left();
		this.deleteNext();
	}

	left(): void {
		this.isCutting = false;
		if (this.column > 0) this.column -= graphemes(this.line.slice(0, this.column)).at(-1)!.length;
		else if (this.row > 0) {
			this.row--;
			this.column = this.line.length;
		}
	}

	right(): void {
		this.isCutting = false;
		if (this.column < this.line.length) this.column += graphemes(this.line.slice(this.column))[0]!.length;
		else if (this.row < this.lines.length - 1) {
			this.row++;
			this.column = 0;
		}
	}

	/** Moves the cursor down by `count` lines (up if negative), keeping its screen column where possible. */
	down(count: number): void {
		const width = cellWidth(this.line.slice(0, this.column));
		this.goTo(this.row + count, 0);
		for (const character of graphemes(this.line)) {
			if (cellWidth(this.line.slice(0, this.column) + character) > width) break;
			this.column += character.length;
		}
	}

	goTo(row: number, column: number): void {
		this.isCutting = false;
		this.row = Math.min(Math.max(0, row), this.lines.length - 1);
		this.column = Math.min(column, this.line.length);
	}

	cutLine(): void {
		if (!this.isCutting) this.cut = [];
		if (this.row === this.lines.length - 1 && this.line === '') return;
		this.cut.push(this.line);
		this.lines.splice(this.row, 1);
		if (this.row === this.lines.length) this.lines.push('');
		this.column = 0;
		this.isChanged = true;
		this.isCutting = true;
	}

	paste(): void {
		if (this.cut.length > 0) this.insert(`${this.cut.join('\n')}\n`);
	}

	/** Moves to the next case-insensitive match, wrapping around at the end. Returns false if there is no match. */
	find(text: string): boolean {
		const wanted = text.toLowerCase();
		const count = this.lines.length;
		for (let i = 0; i <= count; i++) {
			const row = (this.row + i) % count;
			const at = this.lines[row]!.toLowerCase().indexOf(wanted, i === 0 ? this.column + 1 : 0);
			if (at < 0) continue;
			this.goTo(row, at);
			return true;
		}
		return false;
	}

	private replaceLine(text: string): void {
		this.lines[this.row] = text;
		this.isChanged = true;
		this.isCutting = false;
	}
}
