import { FileError } from '../../sim/fs/files.ts';
import { joinPath } from '../../sim/fs/paths.ts';
import type { Process } from '../../sim/process.ts';
import type { Program, Sys, TerminalControl } from '../../sim/sys.ts';
import { KeyDecoder, type Key } from '../../shell/terminal/keys.ts';
import { Buffer } from './buffer.ts';
import { Screen, type Prompt } from './screen.ts';

/** A simplified GNU nano 7.2 that edits a single file. */
export const nano: Program = {
	name: 'nano',
	*run(sys) {
		const options = sys.argv.slice(1).filter((word) => /^[-+]./.test(word));
		const [name = '', ...others] = sys.argv.slice(1).filter((word) => !/^[-+]./.test(word));
		if (options.length > 0 || others.length > 0) {
			yield* sys.stderr.write('nano: swarmlab only simulates `nano FILE`\n');
			return 1;
		}
		const terminal = sys.terminal(0);
		if (!terminal || !sys.terminal(1)) {
			yield* sys.stderr.write('Standard input is not a terminal\n');
			return 1;
		}
		const restore = terminal.setRaw();
		try {
			return yield* new Editor(sys, terminal, name).run();
		} finally {
			restore();
		}
	}
};

const YES_NO: Prompt['keys'] = [
	[' Y', 'Yes'],
	[' N', 'No'],
	['^C', 'Cancel']
];
const CANCEL: Prompt['keys'] = [['^C', 'Cancel']];

class Editor {
	private readonly keys = new KeyDecoder();
	private readonly typed: Key[] = [];
	private readonly screen: Screen;
	private buffer = new Buffer('');
	private status = '';
	private lastSearch = '';

	constructor(
		private readonly sys: Sys,
		terminal: TerminalControl,
		private name: string
	) {
		this.screen = new Screen(terminal, sys.stdout);
	}

	*run(): Process<number> {
		this.open();
		this.report();
		yield* this.screen.open();
		try {
			for (;;) {
				yield* this.screen.draw(this.name || 'New Buffer', this.buffer, this.status);
				const key = yield* this.key();
				if (key === undefined) return 0;
				this.status = '';
				if (isKey(key, 'ctrl-x')) {
					if (yield* this.confirmExit()) return 0;
				} else {
					yield* this.press(key);
					this.report(key);
				}
			}
		} finally {
			yield* this.screen.close();
		}
	}

	private report(key?: Key): void {
		const observer = this.sys.machine.sim.typingObserver;
		if (!observer) return;
		const { lines, row, column } = this.buffer;
		observer.edited(this, {
			purpose: { kind: 'file', path: joinPath(this.sys.cwd, this.name) },
			text: lines.join('\n'),
			cursor: lines.slice(0, row).reduce((sum, line) => sum + line.length + 1, column),
			typed: key && key.kind !== 'key' ? key.text : '',
			key: key?.kind === 'key' ? key.name : ''
		});
	}

	private open(): void {
		if (this.name === '') return;
		const { files } = this.sys.machine;
		const path = joinPath(this.sys.cwd, this.name);
		try {
			if (!files.exists(path)) {
				this.status = 'New File';
				return;
			}
			if (files.isDirectory(path)) {
				this.status = `"${this.name}" is a directory`;
				this.name = '';
				return;
			}
			this.buffer = new Buffer(files.read(path));
			this.status = `Read ${linesIn(this.buffer)}`;
		} catch (error) {
			if (!(error instanceof FileError)) throw error;
			this.status = `Error reading ${this.name}: ${error.text}`;
		}
	}

	private *key(): Process<Key | undefined> {
		while (this.typed.length === 0) {
			const text = yield* this.sys.stdin.read();
			if (text === undefined) return undefined;
			for (const key of this.keys.feed(text)) this.typed.push(key);
		}
		return this.typed.shift();
	}

	private *press(key: Key): Process<void> {
		const { buffer, screen } = this;
		if (key.kind !== 'key') return buffer.insert(key.text);
		switch (key.name) {
			case 'enter':
				return buffer.insert('\n');
			case 'tab':
				return buffer.insert('\t');
			case 'backspace':
				return buffer.deleteBefore();
			case 'delete':
			case 'ctrl-d':
				return buffer.deleteNext();
			case 'left':
			case 'ctrl-b':
				return buffer.left();
			case 'right':
			case 'ctrl-f':
				return buffer.right();
			case 'up':
			case 'ctrl-p':
				return buffer.down(-1);
			case 'down':
			case 'ctrl-n':
				return buffer.down(1);
			case 'home':
			case 'ctrl-a':
				return buffer.goTo(buffer.row, 0);
			case 'end':
			case 'ctrl-e':
				return buffer.goTo(buffer.row, buffer.line.length);
			case 'page-up':
			case 'ctrl-y':
				return buffer.down(-screen.height);
			case 'page-down':
			case 'ctrl-v':
				return buffer.down(screen.height);
			case 'ctrl-k':
				return buffer.cutLine();
			case 'ctrl-u':
				return buffer.paste();
			case 'ctrl-c':
				this.status = `line ${buffer.row + 1}/${buffer.lines.length}, col ${buffer.column + 1}/${buffer.line.length + 1}`;
				return;
			case 'ctrl-o':
			case 'ctrl-s':
				yield* this.save(key.name === 'ctrl-s');
				return;
			case 'ctrl-w':
				return yield* this.search();
			default:
				this.status = 'Unbound key';
		}
	}

	/** Prompts for text in the status row. Returns undefined if the user cancels. */
	private *prompt(question: string, given: string): Process<string | undefined> {
		let answer = given;
		for (;;) {
			yield* this.screen.draw(this.name || 'New Buffer', this.buffer, { text: `${question}: ${answer}`, keys: CANCEL });
			const key = yield* this.key();
			if (key === undefined || isKey(key, 'ctrl-c')) {
				this.status = 'Cancelled';
				return undefined;
			}
			if (isKey(key, 'enter')) return answer;
			if (isKey(key, 'backspace')) answer = answer.slice(0, -1);
			else if (key.kind !== 'key') answer += key.text;
		}
	}

	/** Saves the buffer, prompting for the file name unless `isQuiet` is set. Returns true if the file was written. */
	private *save(isQuiet = false): Process<boolean> {
		const name = isQuiet && this.name !== '' ? this.name : yield* this.prompt('File Name to Write', this.name);
		if (!name) return false;
		try {
			this.sys.machine.files.save(joinPath(this.sys.cwd, name), this.buffer.text);
		} catch (error) {
			if (!(error instanceof FileError)) throw error;
			this.status = `Error writing ${name}: ${error.text}`;
			return false;
		}
		this.name = name;
		this.buffer.isChanged = false;
		this.report();
		this.sys.machine.sim.typingObserver?.entered(this);
		this.status = `Wrote ${linesIn(this.buffer)}`;
		return true;
	}

	private *search(): Process<void> {
		const before = this.lastSearch === '' ? '' : ` [${this.lastSearch}]`;
		const text = yield* this.prompt(`Search${before}`, '');
		if (text === undefined) return;
		this.lastSearch = text || this.lastSearch;
		if (this.lastSearch !== '' && !this.buffer.find(this.lastSearch)) this.status = `"${this.lastSearch}" not found`;
	}

	private *confirmExit(): Process<boolean> {
		while (this.buffer.isChanged) {
			yield* this.screen.draw(this.name || 'New Buffer', this.buffer, { text: 'Save modified buffer? ', keys: YES_NO });
			const key = yield* this.key();
			if (key === undefined || (key.kind === 'text' && /n/i.test(key.text))) return true;
			if (key.kind === 'text' && /y/i.test(key.text)) return yield* this.save();
			if (isKey(key, 'ctrl-c')) {
				this.status = 'Cancelled';
				return false;
			}
		}
		return true;
	}
}

function isKey(key: Key, name: string): boolean {
	return key.kind === 'key' && key.name === name;
}

function linesIn({ text }: Buffer): string {
	const count = text.split('\n').length - 1;
	return `${count} ${count === 1 ? 'line' : 'lines'}`;
}
