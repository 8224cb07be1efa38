import { regexIfValid, type Regex } from '../../formats/regex/regex.ts';
import type { Process } from '../../sim/process.ts';
import type { TerminalControl } from '../../sim/sys.ts';
import { graphemes, cellWidth } from '../../shell/terminal/graphemes.ts';
import { KeyDecoder } from '../../shell/terminal/keys.ts';
import { linesOf, readFiles } from '../common/input.ts';
import { gnuProgram, type Cli } from '../common/options.ts';

const CLI: Cli = {
	name: 'less',
	short: 'NSFRrXiImMKp:',
	long: {
		'LINE-NUMBERS': 'N',
		'chop-long-lines': 'S',
		'quit-if-one-screen': 'F',
		'RAW-CONTROL-CHARS': 'R',
		'ignore-case': 'i'
	},
	unsimulated: 'e E f g G J n o s x V version',
	help: 'Usage: less [-NSFi] [+G] [-p PATTERN] [FILE]...'
};
const HELP = 'q quit  Space/b page  j/k line  g/G start/end  / ? n N search';
const COLOURS = /\x1b\[[\d;]*m/g;

/** Imitates `less`, but reads all input before displaying it. If stdout isn't a terminal, it behaves like cat. */
export const less = gnuProgram(CLI, function* (sys, options) {
	const paths = options.operands.filter((word) => !word.startsWith('+'));
	if (paths.length === 0 && sys.terminal(0)) {
		yield* sys.stderr.write('Missing filename ("less --help" for help)\n');
		return 1;
	}
	const { text, code } = yield* readFiles(sys, paths.length > 0 ? paths : ['-']);
	if (code !== 0 && text === '') return code;
	const terminal = sys.terminal(1);
	const keyboard = terminal?.reader;
	if (!keyboard || (options.has('F') && linesOf(text).length < terminal.rows)) {
		yield* sys.stdout.write(text);
		return 0;
	}
	const lines = linesOf(text.replace(COLOURS, '').replaceAll('\r\n', '\n'));
	const style = {
		isChopped: options.has('S'),
		isNumbered: options.has('N'),
		ignoresCase: options.has('i') || options.has('I')
	};
	const pager = new Pager(lines, terminal, style, paths[0] ?? '');
	const commands = [
		...options.operands.filter((word) => word.startsWith('+')),
		...options.values('p').map((one) => `+/${one}`)
	];
	for (const command of commands)
		for (const key of [...command.slice(1).replace(/^\d+$/, '$&g'), ...(command[1] === '/' ? ['enter'] : [])])
			pager.press(key);
	const decoder = new KeyDecoder();
	const show = (screen: string): Process<void> => sys.stdout.write(screen);
	const restore = terminal.setRaw();
	try {
		yield* show('\x1b[?1049h');
		for (;;) {
			yield* show(pager.screen());
			const typed = yield* keyboard.read();
			if (typed === undefined) return 0;
			for (const key of decoder.feed(typed))
				for (const name of key.kind === 'key' ? [key.name] : key.text) if (!pager.press(name)) return 0;
		}
	} finally {
		restore();
		yield* show('\x1b[?1049l');
	}
});

const visible = (text: string): string =>
	text.replace(/(?!\t)\p{Cc}/gu, (one) => `^${String.fromCharCode((one.charCodeAt(0) & 127) ^ 64)}`);

class Pager {
	/** Index of the top line on the screen. `row` counts its wrapped rows that have scrolled off. */
	private line = 0;
	private row = 0;
	private left = 0;
	/** The count or search pattern that the user is typing. */
	private typed = '';
	private search: { pattern: Regex | undefined; step: number } | undefined;

	constructor(
		private readonly lines: readonly string[],
		private readonly size: TerminalControl,
		private readonly style: Record<'isChopped' | 'isNumbered' | 'ignoresCase', boolean>,
		private status: string
	) {}

	screen(): string {
		const height = this.size.rows - 1;
		const rows = this.rowsFromTop();
		const status = visible(`${this.status} ${rows.length <= height ? '(END)' : ''}`.trim()).slice(
			0,
			this.size.columns - 1
		);
		const prompt = visible(this.typed) || (status ? `\x1b[7m${status}\x1b[27m` : ':');
		return `\x1b[H\x1b[J${Array.from({ length: height }, (_, i) => `${rows[i] ?? '~'}\r\n`).join('')}${prompt}`;
	}

	/** Handles a key press. Returns false if the key quits the pager. */
	press(key: string): boolean {
		const { typed } = this;
		const is = (names: string): boolean => names.split(',').includes(key);
		this.status = this.typed = '';
		if (/^[/?]/.test(typed)) {
			if (key === 'backspace') this.typed = typed.slice(0, -1);
			else if ([...key].length === 1) this.typed = typed + key;
			if (key !== 'enter') return true;
			const step = typed.startsWith('/') ? 1 : -1;
			if (typed.length > 1)
				this.search = { pattern: regexIfValid(typed.slice(1), this.style.ignoresCase ? 'i' : ''), step };
			this.find(step, typed.length > 1 ? this.line : this.line + step);
			return true;
		}
		const [count, page] = [Math.min(Number(typed), this.lines.length), this.size.rows - 1];
		if (is('q,Q,Z')) return false;
		if (/^\d$/.test(key)) this.typed = typed + key;
		else if (is('/,?')) this.typed = key;
		else if (is(' ,f,ctrl-f,page-down')) this.scroll(count || page);
		else if (is('b,ctrl-b,page-up')) this.scroll(-count || -page);
		else if (is('j,e,enter,down')) this.scroll(count || 1);
		else if (is('k,y,up')) this.scroll(-count || -1);
		else if (is('d,ctrl-d,u,ctrl-u')) this.scroll((key.endsWith('d') ? 1 : -1) * (page >> 1));
		else if (is('left,right'))
			this.left = Math.max(0, this.left + (key === 'left' ? -1 : 1) * (this.size.columns >> 1));
		else if (is('g,<,home') || (key === 'G' && count)) [this.line, this.row] = [Math.max(0, count - 1), 0];
		else if (is('G,>,end')) {
			[this.line, this.row] = [this.lines.length, 0];
			this.scroll(-page);
		} else if (is('n,N')) {
			const step = (this.search?.step ?? 1) * (key === 'n' ? 1 : -1);
			this.find(step, this.line + step);
		} else this.status = HELP;
		return true;
	}

	private find(step: number, from: number): void {
		for (let at = from; this.lines[at] !== undefined; at += step) {
			if (!this.search?.pattern?.test(this.lines[at]!)) continue;
			[this.line, this.row] = [at, 0];
			return;
		}
		this.status = 'Pattern not found';
	}

	private scroll(by: number): void {
		this.row += by > 0 ? Math.max(0, Math.min(by, this.rowsFromTop(by).length - this.size.rows + 1)) : by;
		while (this.row < 0 && this.line > 0) this.row += this.rowsOf(--this.line).length;
		this.row = Math.max(0, this.row);
		while (this.row >= this.rowsOf(this.line).length) this.row -= this.rowsOf(this.line++).length;
	}

	/**
	 * Returns the rows from the top of the screen onwards: at least a full screen plus `more`, unless the text ends
	 * first.
	 */
	private rowsFromTop(more = 0): string[] {
		const rows: string[] = [];
		for (let at = this.line; at < this.lines.length && rows.length < this.row + this.size.rows + more; at++)
			for (const row of this.rowsOf(at)) rows.push(row);
		return rows.slice(this.row);
	}

	private rowsOf(at: number): string[] {
		const { isChopped, isNumbered } = this.style;
		const text = visible(this.lines[at] ?? '')
			.split('\t')
			.reduce((all, part) => all + ' '.repeat(8 - (all.length % 8)) + part);
		const rows = [''];
		let used = 0;
		for (const character of graphemes((isNumbered ? `${String(at + 1).padStart(7)} ` : '') + text.slice(this.left))) {
			used += cellWidth(character);
			if (used > this.size.columns) {
				if (isChopped || this.left > 0) break;
				rows.push('');
				used = cellWidth(character);
			}
			rows[rows.length - 1] += character;
		}
		return rows;
	}
}
