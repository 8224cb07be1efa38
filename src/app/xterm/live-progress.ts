import type { TerminalSize } from '../../core/shell/terminal/size-mark.ts';
import { widthOf } from './scrolling/tables.ts';

/** Matches an update of one line, as from `docker service scale` or `docker pull`. A new line begins with a line feed. */
const LINE = /(?<added>\r\n(?=\x1b\[1A))?\x1b\[(?<up>\d{1,3})A\x1b\[2K\r(?<line>[^\r\n\x1b]*)\r\x1b\[\d+B/;
/** Matches the first line of a frame of `docker build`, or one of its rows. */
const BUILD_LINE = /(?:\x1b\[\d+A\r\x1b\[J|^)(?<build>\[\+\] Building \d.*\r\n)|^(?<row>(?:\x1b\[[\d;]*m)? => .*)\r\n/;
/** Matches a frame of Compose's table, or the sequence that erases it. */
const COMPOSE_FRAME = /\x1b\[\?25l(?:\x1b\[\d+A)?\x1b\[0G(?<compose>\[\+\] [^]*?)\x1b\[\?25h|\x1b\[\d+A\x1b\[0G\x1b\[J/;
const UPDATE = new RegExp([LINE, BUILD_LINE, COMPOSE_FRAME].map(({ source }) => source).join('|'), 'gm');
/** Output arrives in pieces. These match an unfinished update at the end of one, before and during a display. */
const UNFINISHED_FIRST =
	/(?:\x1b\[1A(?:\x1b\[2K(?:\r[^\r\n\x1b]*\r?)?)?|\x1b\[\?25l(?:\x1b\[\d+A)?(?:\x1b\[0G(?:[^\x1b]|\x1b\[[\d;]*m)*)?)$/;
const UNFINISHED = /^(?:\r\n)?(?:[^\n\x1b]|\x1b\[[\d;]*[AGJKm])*$/;
const MOVES_UP = /\x1b\[(\d+)A/;
const MIN_BAR = 10;

const cellsOf = (line: string): number => widthOf(line.replace(/\x1b\[[\d;]*m/g, ''));

/**
 * Draws Docker's progress displays so that they survive any terminal size. Docker redraws by moving the cursor up, which
 * goes wrong once a line has wrapped or scrolled off the screen. So we keep the lines here, show as many as fit, and
 * print them all when other output follows.
 */
export class LiveProgress {
	private lines: string[] = [];
	private isBuild = false;
	/** Output that may be the start of an update. */
	private held = '';
	/** The echo of keys that were typed below the display. */
	private echo = '';
	/** What's on the screen, and the number of rows that it takes above the cursor. */
	private drawn = { text: '', rows: 0 };

	/** @param room returns the terminal's size, and how many of its columns are in view */
	constructor(private readonly room: () => TerminalSize & { visibleColumns: number }) {}

	/** Returns what to write to the terminal for a program's output. */
	render(piece: string): string {
		const output = this.held + piece;
		let shown = '';
		let from = 0;
		for (const { 0: update, index, groups } of output.matchAll(UPDATE)) {
			const { added, up, line, build, row, compose } = groups!;
			if (row !== undefined && !(this.isBuild && index === from)) continue;
			shown += this.pass(output.slice(from, index));
			from = index + update.length;
			if (row !== undefined) {
				this.lines.push(row);
				continue;
			}
			const rowsUp = Number(MOVES_UP.exec(update)?.[1] ?? 0);
			if (rowsUp === 0) shown += this.finish();
			// Take over the rows that were printed before the display could be recognised.
			else if (this.lines.length === 0 && !added && (line === undefined || rowsUp === 1)) this.drawn.rows = rowsUp;
			this.isBuild = build !== undefined;
			if (line === undefined) this.lines = (build ?? compose ?? '').split('\n').slice(0, -1);
			else {
				if (added) this.lines.push('');
				// Earlier lines are missing if other output has interrupted the display.
				while (this.lines.length < Number(up)) this.lines.unshift('');
				this.lines[this.lines.length - Number(up)] = line;
			}
		}
		const rest = output.slice(from);
		this.held = this.lines.length > 0 && UNFINISHED.test(rest) ? rest : (UNFINISHED_FIRST.exec(rest)?.[0] ?? '');
		return shown + this.pass(rest.slice(0, rest.length - this.held.length)) + this.draw();
	}

	/** Returns the sequence that removes the display from the screen. Write it before a resize, and `draw` afterwards. */
	erase(): string {
		const { rows } = this.drawn;
		this.drawn = { text: '', rows: 0 };
		return rows === 0 ? '' : `\r\x1b[${rows}A\x1b[J`;
	}

	/** Returns the output that brings the screen up to date. If there are too many lines, the middle ones are left out. */
	draw(maxRows = this.room().rows - 1): string {
		const { columns, visibleColumns } = this.room();
		const rowsOf = (lines: readonly string[]): number =>
			lines.reduce((sum, line) => sum + Math.max(1, Math.ceil(cellsOf(line) / columns)), 0);
		const all = this.lines.filter(Boolean).map((line) => fitted(line.trimEnd(), Math.min(columns, visibleColumns)));
		let lines = all;
		for (let kept = Math.min(all.length, maxRows); lines.length > 0 && rowsOf(lines) > maxRows; kept--)
			lines = kept < 0 ? [] : [...all.slice(0, Math.ceil(kept / 2)), '…', ...all.slice(all.length - (kept >> 1))];
		const text = lines.map((line) => `${line}\r\n`).join('') + this.echo.slice(0, columns - 1);
		if (text === this.drawn.text) return '';
		const erased = this.erase();
		this.drawn = { text, rows: rowsOf(lines) };
		return erased + text;
	}

	/** Handles output that isn't progress. */
	private pass(text: string): string {
		if (this.lines.length === 0 || /[\n\x1b]/.test(text)) return this.finish() + text;
		this.echo += text;
		return '';
	}

	private finish(): string {
		const { echo } = this;
		this.echo = '';
		const text = this.draw(Infinity);
		this.lines = [];
		this.isBuild = false;
		this.drawn = { text: '', rows: 0 };
		return text + echo;
	}
}

/** Makes a line fit by shortening its bar or its padding. Its words are kept, so it may still wrap. */
function fitted(line: string, columns: number): string {
	const excess = (): number => Math.max(0, cellsOf(line) - columns);
	if (excess() === 0) return line;
	line = line.replace(/ \[(=*)>( *)\]/, (_, done: string, rest: string) => {
		const width = done.length + rest.length - excess();
		const filled = Math.round((width * done.length) / (done.length + rest.length));
		return width < MIN_BAR ? '' : ` [${'='.repeat(filled)}>${' '.repeat(width - filled)}]`;
	});
	const padding = line.match(/ {2,}/g)?.reduce((a, b) => (b.length > a.length ? b : a));
	return padding ? line.replace(padding, padding.slice(excess()) || ' ') : line;
}
