import { FileError } from '../../sim/fs/files.ts';
import { ITEM_SIZE, requireMemory } from '../../sim/limits/limits.ts';
import { pause, spend, type Process } from '../../sim/process.ts';
import type { Match, Regex } from '../../formats/regex/regex.ts';
import type { WriteEnd } from '../../sim/stream.ts';
import { bytesOf } from '../../sim/utf8.ts';
import type { Sys } from '../../sim/sys.ts';
import { openPath } from '../../shell/process/descriptors.ts';
import { printFileError, LineReader, openInput } from '../common/input.ts';
import { Failure } from '../common/options.ts';
import type { Address, Command, RangeEnd, Substitution } from './script.ts';

/** Reads the lines of several files in sequence, with one line of lookahead. */
class Lines {
	number = 0;
	file = '-';
	code = 0;
	private reader: LineReader | undefined;
	private ahead: { line: string; file: string } | undefined;

	constructor(
		private readonly sys: Sys,
		private readonly paths: string[]
	) {}

	*next(): Process<string | undefined> {
		if (!(yield* this.hasMore())) return undefined;
		const { line, file } = this.ahead!;
		this.ahead = undefined;
		this.file = file;
		this.number++;
		return line;
	}

	*hasMore(): Process<boolean> {
		while (!this.ahead) {
			if (!this.reader && !(yield* this.open())) return false;
			const line = yield* this.reader!.next();
			if (line === undefined) this.reader = undefined;
			else this.ahead = { line, file: this.opened };
		}
		return true;
	}

	private opened = '-';

	private *open(): Process<boolean> {
		for (let path = this.paths.shift(); path !== undefined; path = this.paths.shift()) {
			try {
				this.reader = new LineReader(openInput(this.sys, path));
				this.opened = path;
				return true;
			} catch (error) {
				// Treat a directory as a fatal read error. Other unreadable files are only skipped.
				if (error instanceof FileError && error.code === 'EISDIR')
					throw new Failure(`read error on ${path}: ${error.text}`, 4);
				this.code = 2;
				yield* printFileError(this.sys, path, error, "can't read ");
			}
		}
		return false;
	}
}

/** Writes sed's output. If a line had no trailing newline, one is only added when more output follows. */
class Output {
	private owesNewline = false;
	constructor(private readonly writer: WriteEnd) {}

	*line(text: string, hasNewline = true): Process<void> {
		yield* this.text(text + (hasNewline ? '\n' : ''));
		this.owesNewline = !hasNewline;
	}

	*text(text: string): Process<void> {
		if (text === '') return;
		yield* this.finishLine();
		yield* this.writer.write(text);
	}

	*finishLine(): Process<void> {
		if (this.owesNewline) yield* this.writer.write('\n');
		this.owesNewline = false;
	}
}

type RangeState = { isOpen: false; isPast: boolean } | { isOpen: true; until: number | undefined };

/** The output files of `w` commands, which stay open until sed exits. */
export class WrittenFiles {
	private readonly outputs = new Map<string, Output>();
	constructor(private readonly sys: Sys) {}

	/**
	 * Opens and truncates a file, unless it is already open.
	 * @throws Failure if the file can't be opened.
	 */
	open(path: string): void {
		if (this.outputs.has(path)) return;
		try {
			const writer =
				{ '/dev/stdout': this.sys.stdout, '/dev/stderr': this.sys.stderr }[path] ??
				openPath(this.sys.machine, this.sys.cwd, path, 'write', 0o644, new Map()).writer!;
			this.outputs.set(path, new Output(writer));
		} catch (error) {
			if (!(error instanceof FileError)) throw error;
			throw new Failure(`couldn't open file ${path}: ${error.text}`, 4);
		}
	}

	of(path: string): Output {
		return this.outputs.get(path)!;
	}
}

export class Run {
	private pattern = '';
	private hasNewline = true;
	private hold = '';
	/** True if the line in the hold space ended with a newline. */
	private holdHasNewline = true;
	private hasSubstituted = false;
	private quit: { code: number } | undefined;
	private lastRegex: Regex | undefined;
	private appended: ({ text: string } | { file: string })[] = [];
	private readonly output: Output;
	private readonly ranges = new Map<Command, RangeState>();
	private readonly lines: Lines;

	constructor(
		private readonly sys: Sys,
		private readonly commands: readonly Command[],
		private readonly options: { isQuiet: boolean; written: WrittenFiles },
		io: { paths: readonly string[]; output: WriteEnd }
	) {
		this.output = new Output(io.output);
		this.lines = new Lines(sys, [...io.paths]);
	}

	/** Runs the script on all input lines. Returns the exit code, and whether `q` or `Q` stopped the script. */
	*run(): Process<{ code: number; hasQuit: boolean }> {
		let keeps = false;
		while (!this.quit && (keeps || (yield* this.read()))) {
			yield* pause();
			const end = yield* this.cycle();
			keeps = end === 'again';
			if (end === 'print' && !this.options.isQuiet) yield* this.output.line(this.pattern, this.hasNewline);
			yield* this.flush();
		}
		return { code: this.quit?.code ?? this.lines.code, hasQuit: this.quit !== undefined };
	}

	/** Reads the next line into the pattern space, appending it if `isAdded`. Returns false at the end of the input. */
	private *read(isAdded = false): Process<boolean> {
		const line = yield* this.lines.next();
		if (line === undefined) return false;
		this.hasNewline = line.endsWith('\n');
		const text = this.hasNewline ? line.slice(0, -1) : line;
		this.pattern = isAdded ? `${this.pattern}\n${text}` : text;
		if (!isAdded) this.hasSubstituted = false;
		return true;
	}

	private *flush(): Process<void> {
		if (this.appended.length > 0 || this.quit) yield* this.output.finishLine();
		for (const piece of this.appended.splice(0)) {
			if ('text' in piece) yield* this.output.text(piece.text);
			else {
				try {
					const input = openInput(this.sys, piece.file);
					for (let chunk = yield* input.read(); chunk !== undefined; chunk = yield* input.read())
						yield* this.output.text(chunk);
				} catch (error) {
					// POSIX requires the `r` command to ignore unreadable files.
					if (!(error instanceof FileError)) throw error;
				}
			}
		}
	}

	/**
	 * Runs the script once. Returns 'print' to print the pattern space, 'silent' to skip printing, or 'again' to restart
	 * without reading a line.
	 */
	private *cycle(): Process<'print' | 'silent' | 'again'> {
		const { commands } = this;
		for (let i = 0; i < commands.length; i++) {
			const command = commands[i]!;
			requireMemory(this.pattern.length + this.hold.length + this.appended.length * ITEM_SIZE);
			if ((yield* this.isSelected(command)) === command.isNegated) {
				if (command.name === '{') i = command.target - 1;
				continue;
			}
			switch (command.name) {
				case '=':
					yield* this.output.line(String(this.lines.number));
					break;
				case 'F':
					yield* this.output.line(this.lines.file);
					break;
				case 'a':
					this.appended.push({ text: command.text });
					break;
				case 'i':
					yield* this.output.text(command.text);
					break;
				case 'c': {
					const range = this.ranges.get(command);
					if (command.isNegated || !command.to || !range?.isOpen) yield* this.output.text(command.text);
					return 'silent';
				}
				case 'r':
					this.appended.push({ file: command.text });
					break;
				case 'w':
					yield* this.options.written.of(command.text).line(this.pattern, this.hasNewline);
					break;
				case 'b':
					yield* pause();
					i = command.target - 1;
					break;
				case 't':
				case 'T':
					yield* pause();
					if (this.hasSubstituted === (command.name === 't')) i = command.target - 1;
					this.hasSubstituted = false;
					break;
				case 'd':
					return 'silent';
				case 'D': {
					const newline = this.pattern.indexOf('\n');
					if (newline < 0) return 'silent';
					this.pattern = this.pattern.slice(newline + 1);
					return 'again';
				}
				case 'g':
					this.pattern = this.hold;
					this.hasNewline = this.holdHasNewline;
					break;
				case 'G':
					this.pattern += `\n${this.hold}`;
					this.hasNewline = this.holdHasNewline;
					break;
				case 'h':
					this.hold = this.pattern;
					this.holdHasNewline = this.hasNewline;
					break;
				case 'H':
					this.hold += `\n${this.pattern}`;
					this.holdHasNewline = this.hasNewline;
					break;
				case 'x':
					[this.pattern, this.hold] = [this.hold, this.pattern];
					[this.hasNewline, this.holdHasNewline] = [this.holdHasNewline, this.hasNewline];
					break;
				case 'z':
					this.pattern = '';
					break;
				case 'l':
					yield* this.output.text(formatUnambiguous(this.pattern, command.number ?? 70));
					break;
				case 'n':
				case 'N': {
					// If there is no next line, GNU sed prints the pattern space and skips the rest of the script.
					if (!(yield* this.lines.hasMore())) return 'print';
					if (command.name === 'n' && !this.options.isQuiet) yield* this.output.line(this.pattern, this.hasNewline);
					yield* this.flush();
					yield* this.read(command.name === 'N');
					break;
				}
				case 'p':
					yield* this.output.line(this.pattern, this.hasNewline);
					break;
				case 'P': {
					const [first = ''] = this.pattern.split('\n');
					yield* this.output.line(first);
					break;
				}
				case 'q':
				case 'Q':
					this.quit = { code: command.number ?? 0 };
					return command.name === 'q' ? 'print' : 'silent';
				case 's':
					yield* this.substitute(command.substitution!);
					break;
				case 'y':
					this.pattern = [...this.pattern].map((c) => command.letters!.get(c) ?? c).join('');
					break;
			}
		}
		return 'print';
	}

	private *isSelected(command: Command): Process<boolean> {
		const { from, to } = command;
		if (!from) return true;
		if (!to) return yield* this.matches(from);
		const line = this.lines.number;
		const state: RangeState = this.ranges.get(command) ?? {
			isOpen: false,
			isPast: false
		};
		if (state.isOpen || (command.beginsAtZero && !this.ranges.has(command))) {
			const until = state.isOpen ? state.until : undefined;
			if (until !== undefined) {
				if (line >= until) this.ranges.set(command, { isOpen: false, isPast: true });
				return line <= until;
			}
			const isLast = yield* this.matches(to as Address);
			this.ranges.set(command, isLast ? { isOpen: false, isPast: true } : { isOpen: true, until: undefined });
			return true;
		}
		// A range that starts at a line number can't start a second time.
		if ((from.kind === 'line' && state.isPast) || !(yield* this.matches(from))) return false;
		const until = lastLineOf(to, line);
		const isOver = until !== undefined && until <= line;
		this.ranges.set(command, isOver ? { isOpen: false, isPast: true } : { isOpen: true, until });
		return true;
	}

	private *matches(address: Address): Process<boolean> {
		const line = this.lines.number;
		switch (address.kind) {
			case 'line':
				return address.line === line;
			case 'step':
				return address.step === 0
					? line === address.first
					: line >= address.first && (line - address.first) % address.step === 0;
			case 'last':
				return !(yield* this.lines.hasMore());
			case 'regex':
				return this.regex(address.regex).test(this.pattern);
		}
	}

	private regex(own: Regex | undefined): Regex {
		const regex = own ?? this.lastRegex;
		if (!regex) throw new Failure('no previous regular expression', 1);
		this.lastRegex = regex;
		return regex;
	}

	private *substitute({ regex: own, replacement, isGlobal, from, prints, file }: Substitution): Process<void> {
		const regex = this.regex(own);
		const { pattern } = this;
		let out = '';
		let end = 0;
		let count = 0;
		let lastMatchEnd = -1;
		for (const match of regex.matchAll(pattern)) {
			// Skip an empty match that directly follows the previous match.
			if (match[0] === '' && match.index === lastMatchEnd) continue;
			lastMatchEnd = match.index + match[0].length;
			if (++count < from) continue;
			out += pattern.slice(end, match.index) + replaced(replacement, match);
			requireMemory(out.length + count * ITEM_SIZE);
			spend(1);
			end = lastMatchEnd;
			if (!isGlobal) break;
		}
		if (count < from) return;
		this.pattern = out + pattern.slice(end);
		this.hasSubstituted = true;
		if (prints) yield* this.output.line(this.pattern, this.hasNewline);
		if (file !== undefined) yield* this.options.written.of(file).line(this.pattern, this.hasNewline);
	}
}

function lastLineOf(end: RangeEnd, line: number): number | undefined {
	if (end.kind === 'line') return end.line;
	if (end.kind === 'more') return line + end.count;
	if (end.kind === 'multiple') return end.of === 0 ? line : Math.ceil(line / end.of) * end.of;
	return undefined;
}

function replaced(parts: Substitution['replacement'], match: Match): string {
	let out = '';
	let letters = '';
	let first = '';
	for (const part of parts) {
		if (typeof part === 'object') {
			if ('ul'.includes(part.letters)) first = part.letters;
			else letters = part.letters;
			continue;
		}
		let text = typeof part === 'number' ? (match[part] ?? '') : part;
		if (text === '') continue;
		if (letters === 'U') text = text.toUpperCase();
		if (letters === 'L') text = text.toLowerCase();
		if (first === 'u') text = text[0]!.toUpperCase() + text.slice(1);
		if (first === 'l') text = text[0]!.toLowerCase() + text.slice(1);
		first = '';
		out += text;
	}
	return out;
}

const NAMED: Readonly<Record<string, string>> = {
	'\\': '\\\\',
	'\x07': '\\a',
	'\b': '\\b',
	'\f': '\\f',
	'\n': '\\n',
	'\r': '\\r',
	'\t': '\\t',
	'\v': '\\v'
};

/** Formats text for the `l` command: escapes unprintable characters, and wraps long lines with a backslash. */
function formatUnambiguous(text: string, width: number): string {
	let out = '';
	let column = 0;
	for (const c of text) {
		const pieces =
			NAMED[c] !== undefined || /^[ -~]$/.test(c)
				? [NAMED[c] ?? c]
				: bytesOf(c).map((byte) => `\\${byte.toString(8).padStart(3, '0')}`);
		for (const piece of pieces) {
			if (width > 1 && column + piece.length > width - 1) {
				out += '\\\n';
				column = 0;
			}
			out += piece;
			column += piece.length;
		}
	}
	return `${out}$\n`;
}
