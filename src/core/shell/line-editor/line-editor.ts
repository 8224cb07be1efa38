import { limitMessage, LIMITS } from '../../sim/limits/limits.ts';
import type { Process } from '../../sim/process.ts';
import { cellWidth, graphemes } from '../terminal/graphemes.ts';
import type { Key } from '../terminal/keys.ts';
import type { KeyDecoder } from '../terminal/keys.ts';
import { LineDisplay } from './line-display.ts';
import type { Tty } from '../terminal/tty.ts';

export type LineResult = { kind: 'line'; text: string } | { kind: 'end' } | { kind: 'interrupt' };

export interface Completion {
	/** Offset in the line of the word being completed. */
	start: number;
	/** Sorted replacements for the whole word. No space is appended after a candidate that ends in '/' or '='. */
	candidates: string[];
	/** The text to display for each candidate, such as a file name without its directory. */
	labels: string[];
}

export interface LineSource {
	/** Previously entered lines, oldest first. */
	history: readonly string[];
	complete: (line: string, cursor: number) => Process<Completion>;
	/** True if the line continues the command of the previous one. */
	isContinued?: boolean;
}

/** Like readline, ask for confirmation before listing more than this many completions. */
const COMPLETION_QUERY_ITEMS = 100;
export const BRACKETED_PASTE_ON = '\x1b[?2004h';
const BRACKETED_PASTE_OFF = '\x1b[?2004l\r';
const BELL = '\x07';

/**
 * Reads one line with editing, history, search and completion, imitating readline's emacs mode. Create a new instance
 * for each line. State that persists between lines is in `KillRing`.
 */
export class LineEditor {
	private text = '';
	/** Cursor offset in code units. Always on a grapheme boundary. */
	private cursor = 0;
	private readonly display: LineDisplay;
	/** Index of the displayed history entry, or `history.length` for the new line. */
	private place: number;
	/** Unsaved edits to history entries and to the new line, keyed by history index. */
	private readonly drafts = new Map<number, string>();
	private undo: { text: string; cursor: number }[] = [];
	private lastKey = '';
	private lastEdit = '';
	private search:
		{ query: string; at: number; failed: boolean; before: { text: string; cursor: number; place: number } } | undefined;
	private result: LineResult | undefined;
	private pendingLabels: string[] | undefined;
	/** True if the last Tab changed the line. In that case, the next Tab doesn't list the candidates yet. */
	private hasCompleted = false;

	constructor(
		private readonly tty: Tty,
		private readonly prompt: string,
		private readonly source: LineSource,
		private readonly kills: KillRing,
		private readonly decoder: KeyDecoder
	) {
		this.place = source.history.length;
		this.display = new LineDisplay(
			(text) => tty.show(text),
			() => tty.columns
		);
	}

	*read(): Process<LineResult> {
		const restore = this.tty.setMode({ canonical: false, echo: false, signals: false });
		const stopListening = this.tty.onResize(() => {
			if (!this.search) this.display.resized(this.text, this.cursor);
		});
		const { announcer } = this.tty;
		announcer.flush();
		announcer.abovePrompt = (text) => this.display.showAbove(text);
		this.tty.show(BRACKETED_PASTE_ON);
		this.display.start(this.prompt);
		try {
			for (;;) {
				for (let key; (key = this.decoder.next());) {
					const { place } = this;
					yield* this.handle(key);
					this.report(key, this.place !== place);
					if (this.result) return this.result;
				}
				const typed = yield* this.tty.reader.read();
				if (typed === undefined) return { kind: 'end' };
				this.decoder.add(typed);
			}
		} finally {
			stopListening();
			announcer.abovePrompt = undefined;
			this.tty.show(BRACKETED_PASTE_OFF);
			restore();
			// Keep any type-ahead as plain text for the next reader.
			this.decoder.flatten();
		}
	}

	private *handle(key: Key): Process<void> {
		if (this.pendingLabels) return this.handleListConfirmation(key);
		if (this.search && !this.searchKey(key)) return;
		if (key.kind === 'text') {
			this.insert(key.text);
			this.lastEdit = 'insert';
		} else if (key.kind === 'paste') {
			this.pushUndo('paste');
			this.insertText(key.text);
		} else {
			if (key.name === 'tab') yield* this.completeWord();
			else this.press(key.name);
			this.lastKey = key.name;
			this.refresh();
			return;
		}
		this.lastKey = '';
		this.refresh();
	}

	private report(key: Key, isRecalled: boolean): void {
		const { tty, text, cursor, search } = this;
		const { observer } = tty;
		if (!observer) return;
		const pressed = key.kind === 'key' ? { typed: '', key: key.name } : { typed: key.text, key: '' };
		if (search)
			observer.edited(search, {
				...pressed,
				purpose: { kind: 'search' },
				text: search.query,
				cursor: search.query.length
			});
		const purpose = { kind: 'command', terminal: tty, isContinued: this.source.isContinued ?? false } as const;
		observer.edited(this, {
			...(search ? { typed: '', key: '' } : pressed),
			purpose,
			text,
			cursor,
			isRecalled,
			search
		});
		if (this.result?.kind === 'line') observer.entered(this);
	}

	private refresh(): void {
		if (!this.result && !this.search) this.display.refresh(this.text, this.cursor);
	}

	private press(name: string): void {
		switch (name) {
			case 'enter':
				return this.accept();
			case 'ctrl-c':
				this.display.refresh(this.text, this.text.length);
				this.tty.show('^C\r\n');
				this.result = { kind: 'interrupt' };
				return;
			case 'ctrl-d':
				if (this.text === '') {
					this.result = { kind: 'end' };
					return;
				}
				return this.remove(this.cursor, this.right());
			case 'backspace':
				return this.remove(this.left(), this.cursor);
			case 'delete':
				return this.remove(this.cursor, this.right());
			case 'left':
			case 'ctrl-b':
				this.cursor = this.left();
				return;
			case 'right':
			case 'ctrl-f':
				this.cursor = this.right();
				return;
			case 'home':
			case 'ctrl-a':
				this.cursor = 0;
				return;
			case 'end':
			case 'ctrl-e':
				this.cursor = this.text.length;
				return;
			case 'word-left':
			case 'alt-b':
				this.cursor = this.wordLeft();
				return;
			case 'word-right':
			case 'alt-f':
				this.cursor = this.wordRight();
				return;
			case 'ctrl-k':
				return this.kill(this.cursor, this.text.length, 'forward');
			case 'ctrl-u':
				return this.kill(0, this.cursor, 'backward');
			case 'ctrl-w':
				return this.kill(this.text.slice(0, this.cursor).search(/(?<!\S)\S+\s*$/), this.cursor, 'backward');
			case 'alt-backspace':
				return this.kill(this.wordLeft(), this.cursor, 'backward');
			case 'alt-d':
			case 'kill-word':
				return this.kill(this.cursor, this.wordRight(), 'forward');
			case 'ctrl-y':
				this.pushUndo('yank');
				return this.insertText(this.kills.top());
			case 'ctrl-t':
				return this.transpose();
			case 'alt-t':
				return this.transposeWords();
			case 'alt-u':
				return this.changeWord((word) => word.toUpperCase());
			case 'alt-l':
				return this.changeWord((word) => word.toLowerCase());
			case 'alt-c':
				return this.changeWord((word) => word.slice(0, 1).toUpperCase() + word.slice(1).toLowerCase());
			case 'ctrl-_':
			case 'ctrl-\x7f':
				return this.undoOne();
			case 'ctrl-l':
				this.tty.show('\x1b[H\x1b[2J');
				return this.display.redraw(this.prompt, this.text, this.cursor);
			case 'up':
			case 'ctrl-p':
				return this.goTo(this.place - 1);
			case 'down':
			case 'ctrl-n':
				return this.goTo(this.place + 1);
			case 'alt-<':
				return this.goTo(0);
			case 'alt->':
				return this.goTo(this.source.history.length);
			case 'alt-.':
				return this.insertLastWord();
			case 'ctrl-r':
				this.search = {
					query: '',
					at: this.place,
					failed: false,
					before: { text: this.text, cursor: this.cursor, place: this.place }
				};
				return this.showSearch();
			case 'alt-#':
				this.text = `#${this.text}`;
				return this.accept();
			default:
				return;
		}
	}

	private accept(): void {
		this.display.refresh(this.text, this.text.length);
		this.display.finish();
		this.result = { kind: 'line', text: this.text };
	}

	private insert(text: string): void {
		if (this.lastEdit !== 'insert' || /\s/.test(text)) this.pushUndo('insert');
		this.insertText(text);
	}

	private insertText(text: string): void {
		if (this.text.length + text.length > LIMITS.line) {
			this.display.finish();
			this.tty.show(`${limitMessage('line')}\r\n`);
			return this.display.redraw(this.prompt, this.text, this.cursor);
		}
		this.text = this.text.slice(0, this.cursor) + text + this.text.slice(this.cursor);
		this.cursor += text.length;
	}

	private pushUndo(edit: string): void {
		this.undo.push({ text: this.text, cursor: this.cursor });
		if (this.undo.length > 200) this.undo.shift();
		this.lastEdit = edit;
	}

	private undoOne(): void {
		const before = this.undo.pop();
		if (before) Object.assign(this, before);
		else this.tty.show(BELL);
		this.lastEdit = 'undo';
	}

	private remove(from: number, to: number): void {
		if (from >= to) return this.tty.show(BELL);
		this.pushUndo('remove');
		this.text = this.text.slice(0, from) + this.text.slice(to);
		this.cursor = from;
	}

	private kill(from: number, to: number, direction: 'forward' | 'backward'): void {
		if (from < 0 || from >= to) return;
		this.kills.add(this.text.slice(from, to), KILL_KEYS.has(this.lastKey) ? direction : undefined);
		this.remove(from, to);
	}

	private left(): number {
		return this.cursor - (graphemes(this.text.slice(0, this.cursor)).at(-1)?.length ?? 0);
	}

	private right(): number {
		return this.cursor + (graphemes(this.text.slice(this.cursor))[0]?.length ?? 0);
	}

	private wordLeft(): number {
		return Math.max(0, this.text.slice(0, this.cursor).search(/(?<![\p{L}\p{N}])[\p{L}\p{N}]+[^\p{L}\p{N}]*$/u));
	}

	private wordRight(): number {
		return this.cursor + (/^[^\p{L}\p{N}]*[\p{L}\p{N}]*/u.exec(this.text.slice(this.cursor))?.[0].length ?? 0);
	}

	private transpose(): void {
		const characters = graphemes(this.text);
		let at = graphemes(this.text.slice(0, this.cursor)).length;
		if (at === 0 || characters.length < 2) return this.tty.show(BELL);
		if (at === characters.length) at--;
		this.pushUndo('transpose');
		[characters[at - 1], characters[at]] = [characters[at]!, characters[at - 1]!];
		this.text = characters.join('');
		this.cursor = characters.slice(0, at + 1).join('').length;
	}

	private transposeWords(): void {
		const before = /(?<![\p{L}\p{N}])([\p{L}\p{N}]+)([^\p{L}\p{N}]+)([\p{L}\p{N}]*)$/u.exec(
			this.text.slice(0, this.wordRight())
		);
		if (!before || before[3] === '') return this.tty.show(BELL);
		const end = before.index + before[0].length;
		this.pushUndo('transpose');
		this.text = this.text.slice(0, before.index) + before[3] + before[2] + before[1] + this.text.slice(end);
		this.cursor = end;
	}

	private changeWord(change: (word: string) => string): void {
		const end = this.wordRight();
		const gap = /^[^\p{L}\p{N}]*/u.exec(this.text.slice(this.cursor))![0].length;
		this.pushUndo('case');
		const start = this.cursor + gap;
		this.text = this.text.slice(0, start) + change(this.text.slice(start, end)) + this.text.slice(end);
		this.cursor = end;
	}

	private lineAt(place: number): string {
		return this.drafts.get(place) ?? this.source.history[place] ?? '';
	}

	private goTo(place: number): void {
		if (place < 0 || place > this.source.history.length) return this.tty.show(BELL);
		this.drafts.set(this.place, this.text);
		this.place = place;
		this.text = this.lineAt(place);
		this.cursor = this.text.length;
		this.undo = [];
	}

	private insertLastWord(): void {
		const word = this.source.history.at(-1)?.trim().split(/\s+/).at(-1);
		if (word === undefined) return this.tty.show(BELL);
		this.pushUndo('yank');
		this.insertText(word);
	}

	/** Handles a key during a Ctrl-R search. Returns true if the key ended the search and still needs normal handling. */
	private searchKey(key: Key): boolean {
		const search = this.search!;
		if (key.kind === 'text' || key.kind === 'paste') {
			search.query += key.text;
			this.find(search.at);
		} else if (key.name === 'backspace') {
			search.query = search.query.slice(0, -(graphemes(search.query).at(-1)?.length ?? 0) || undefined);
			if (search.query === '') search.failed = false;
			else this.find(search.before.place);
		} else if (key.name === 'ctrl-r') {
			if (search.query === '') search.query = this.kills.lastSearch;
			this.find(search.at - 1);
		} else {
			const isAbort = key.name === 'ctrl-g';
			if (isAbort) Object.assign(this, search.before);
			this.kills.lastSearch = search.query;
			this.search = undefined;
			this.display.replacePrompt(this.prompt);
			this.display.refresh(this.text, this.cursor);
			return !isAbort;
		}
		this.showSearch();
		return false;
	}

	/** Searches the history backwards from index `from` for a line that contains the query. */
	private find(from: number): void {
		const search = this.search!;
		if (search.query === '') return;
		for (let place = Math.min(from, this.source.history.length); place >= 0; place--) {
			const line = place === this.source.history.length ? search.before.text : this.lineAt(place);
			const at = line.lastIndexOf(search.query);
			if (at < 0) continue;
			Object.assign(search, { at: place, failed: false });
			this.place = place;
			this.text = line;
			this.cursor = at;
			return;
		}
		search.failed = true;
		this.tty.show(BELL);
	}

	private showSearch(): void {
		const { query, failed } = this.search!;
		this.display.replacePrompt(`(${failed ? 'failed ' : ''}reverse-i-search)\`${query}': `);
		this.display.refresh(this.text, this.cursor);
	}

	private *completeWord(): Process<void> {
		const { start, candidates, labels } = yield* this.source.complete(this.text, this.cursor);
		if (candidates.length === 0) return this.tty.show(BELL);
		const word = this.text.slice(start, this.cursor);
		const prefix = commonPrefix(candidates);
		if (candidates.length === 1) {
			const omitSpace = /[/=]$/.test(prefix) || this.text[this.cursor] === ' ';
			return this.replaceWord(start, omitSpace ? prefix : `${prefix} `);
		}
		if (prefix.length > word.length) return this.replaceWord(start, prefix);
		if (this.lastKey !== 'tab' || this.hasCompleted) {
			this.hasCompleted = false;
			return this.tty.show(BELL);
		}
		this.display.refresh(this.text, this.text.length);
		if (labels.length > COMPLETION_QUERY_ITEMS) {
			this.display.finish();
			this.tty.show(`Display all ${labels.length} possibilities? (y or n)`);
			this.pendingLabels = labels;
			return;
		}
		this.display.finish();
		this.list(labels);
	}

	private handleListConfirmation(key: Key): void {
		const labels = this.pendingLabels!;
		const reply = key.kind === 'text' ? key.text.toLowerCase() : key.kind === 'key' ? key.name : '';
		if (!['y', ' ', 'n', 'ctrl-c', 'ctrl-g', 'backspace'].includes(reply)) return this.tty.show(BELL);
		this.pendingLabels = undefined;
		this.tty.show('\r\n');
		this.list(reply === 'y' || reply === ' ' ? labels : []);
		this.lastKey = '';
	}

	private list(labels: readonly string[]): void {
		if (labels.length > 0) this.tty.show(formatColumns(labels, this.tty.columns));
		this.display.redraw(this.prompt, this.text, this.cursor);
	}

	private replaceWord(start: number, word: string): void {
		this.hasCompleted = true;
		this.pushUndo('complete');
		this.text = this.text.slice(0, start) + word + this.text.slice(this.cursor);
		this.cursor = start + word.length;
	}
}

const KILL_KEYS = new Set(['ctrl-k', 'ctrl-u', 'ctrl-w', 'alt-d', 'alt-backspace', 'kill-word']);

/** Formats completions like readline: in equally wide columns, filled from top to bottom. */
function formatColumns(labels: readonly string[], width: number): string {
	const cell = Math.max(...labels.map(cellWidth)) + 2;
	const count = Math.max(1, Math.floor(width / cell));
	const rows = Math.ceil(labels.length / count);
	let text = '';
	for (let row = 0; row < rows; row++) {
		const line: string[] = [];
		for (let at = row; at < labels.length; at += rows)
			line.push(at + rows < labels.length ? labels[at]! + ' '.repeat(cell - cellWidth(labels[at]!)) : labels[at]!);
		text += `${line.join('')}\r\n`;
	}
	return text;
}

/** Stores the last cut text and the last search query across lines. */
export class KillRing {
	lastSearch = '';
	private text = '';

	top(): string {
		return this.text;
	}

	/**
	 * Stores cut text. For consecutive cuts, `joins` appends ('forward') or prepends ('backward') it to the previous
	 * text.
	 */
	add(text: string, joins: 'forward' | 'backward' | undefined): void {
		this.text = joins === 'forward' ? this.text + text : joins === 'backward' ? text + this.text : text;
	}
}

function commonPrefix(candidates: readonly string[]): string {
	let prefix = candidates[0] ?? '';
	for (const candidate of candidates) {
		let same = 0;
		while (same < prefix.length && prefix[same] === candidate[same]) same++;
		prefix = prefix.slice(0, same);
	}
	return prefix;
}
