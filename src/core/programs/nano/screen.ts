import type { WriteEnd } from '../../sim/stream.ts';
import type { Process } from '../../sim/process.ts';
import type { TerminalControl } from '../../sim/sys.ts';
import { cellWidth, graphemes } from '../../shell/terminal/graphemes.ts';
import type { Buffer } from './buffer.ts';

/** Number of rows taken by the title bar, the status row and the shortcut list. */
const FRAME_ROWS = 4;
const TAB = 8;

export interface Prompt {
	text: string;
	/** The shortcuts and labels to show in the bottom two rows. */
	keys: readonly (readonly [key: string, does: string])[];
}

const KEYS: Prompt['keys'] = [
	['^X', 'Exit'],
	['^O', 'Write Out'],
	['^W', 'Where Is'],
	['^C', 'Location'],
	['^K', 'Cut'],
	['^U', 'Paste']
];

/** Draws an editor over the whole terminal, and sends only the rows that have changed. */
export class Screen {
	private shown: string[] = [];
	private top = 0;

	constructor(
		private readonly terminal: TerminalControl,
		private readonly out: WriteEnd
	) {}

	/** Number of rows available for the file's text. */
	get height(): number {
		return Math.max(1, this.terminal.rows - FRAME_ROWS);
	}

	*open(): Process<void> {
		yield* this.out.write('\x1b[?1049h\x1b[H\x1b[2J');
	}

	*close(): Process<void> {
		yield* this.out.write(`\x1b[${this.terminal.rows};1H\x1b[?1049l\r`);
	}

	/**
	 * Redraws the screen.
	 * @param status The message or prompt to show in the status row.
	 */
	*draw(name: string, buffer: Buffer, status: string | Prompt): Process<void> {
		const { columns, rows } = this.terminal;
		const { height } = this;
		// If the cursor is off screen, scroll to centre its line.
		if (buffer.row < this.top || buffer.row >= this.top + height)
			this.top = Math.max(0, buffer.row - Math.floor(height / 2));
		const at = cellsOf(buffer.line.slice(0, buffer.column)).length;
		const from = at < columns - 1 ? 0 : at - (at % Math.max(1, columns - TAB)) - 1;
		const lines = Array.from({ length: height }, (_, i) => {
			const row = this.top + i;
			return visiblePart(buffer.lines[row] ?? '', row === buffer.row ? from : 0, columns);
		});
		const isPrompt = typeof status !== 'string';
		const bottom = isPrompt ? reverse(status.text.padEnd(columns)) : centred(status, columns);
		const next = [
			title(name, buffer.isChanged, columns),
			...lines,
			bottom,
			...keyRows(isPrompt ? status.keys : KEYS, columns)
		];
		let text = '';
		next.slice(0, rows).forEach((row, i) => {
			if (this.shown[i] !== row) text += `\x1b[${i + 1};1H\x1b[K${row}`;
		});
		this.shown = next;
		const cursor = isPrompt ? [height + 2, cellWidth(status.text) + 1] : [buffer.row - this.top + 2, at - from + 1];
		yield* this.out.write(`${text}\x1b[${cursor.join(';')}H`);
	}
}

/** Splits a line into terminal cells. The second cell of a wide character is ''. */
function cellsOf(line: string): string[] {
	const cells: string[] = [];
	for (const character of graphemes(line)) {
		if (character === '\t')
			do cells.push(' ');
			while (cells.length % TAB !== 0);
		else if (character < ' ') cells.push('^', String.fromCharCode(character.charCodeAt(0) + 64));
		else {
			cells.push(character);
			for (let i = cellWidth(character); i > 1; i--) cells.push('');
		}
	}
	return cells;
}

/** Returns the part of a line that fits on the screen, marking cut-off ends with `<` and `>`. */
function visiblePart(line: string, from: number, columns: number): string {
	const cells = cellsOf(line);
	const shown = cells.slice(from, from + columns);
	if (from > 0) shown[0] = '<';
	if (cells.length > from + columns) shown[columns - 1] = '>';
	return shown.join('');
}

function title(name: string, isChanged: boolean, columns: number): string {
	const program = '  GNU nano 7.2';
	const changed = isChanged ? 'Modified ' : '';
	const space = Math.max(0, columns - program.length - changed.length);
	const before = Math.max(1, Math.floor((columns - cellWidth(name)) / 2) - program.length);
	const middle = ' '.repeat(before) + name;
	return reverse(
		`${program}${(middle + ' '.repeat(Math.max(0, space - cellWidth(middle)))).slice(0, space)}${changed}`
	);
}

function centred(status: string, columns: number): string {
	return status === ''
		? ''
		: `${' '.repeat(Math.max(0, Math.floor((columns - status.length - 4) / 2)))}${reverse(`[ ${status} ]`)}`;
}

/** Lays out the shortcuts in two rows, filling them column by column. */
function keyRows(keys: Prompt['keys'], columns: number): string[] {
	const width = Math.floor(columns / Math.max(1, Math.ceil(keys.length / 2)));
	return [0, 1].map((row) =>
		keys
			.filter((_, i) => i % 2 === row)
			.map(([key, does]) => `${reverse(key)} ${does}`.padEnd(width + reverse('').length))
			.join('')
			.trimEnd()
	);
}

function reverse(text: string): string {
	return `\x1b[7m${text}\x1b[m`;
}
