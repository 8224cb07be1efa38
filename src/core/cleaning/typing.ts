import { expandHistory } from '../shell/line-editor/history.ts';
import type { ObservedEdit, Purpose, TypingObserver } from '../sim/typing-observer.ts';
import { changeBetween } from '../world/file-inputs.ts';
import { joined, NO_CELL, sliced, untraced, type Entry, type Traced, type Writing } from './entry.ts';
import type { Keyboard } from './keyboard.ts';

interface Editor {
	purpose: Purpose;
	line: Traced;
	/** The earlier lines of a command that has several. */
	before: Traced;
	/** True if no entry has the line as it is now. */
	isUnlisted: boolean;
}

/** The state of one terminal: its unread lines, its last command, and the input that the running program has read. */
interface Terminal {
	unread: Traced[];
	/** The entry of the last command, which further lines may continue. */
	command?: Entry;
	/** The entry of what the running program has read so far. */
	input?: Entry | undefined;
}

const EMPTY = untraced('');
const NEWLINE = untraced('\n');
const WORD_KEY = /^(?:ctrl-w|(?<letters>alt-(?:[bcdfltu]|backspace)|word-\w+|kill-word))$/;

/** Follows the keystrokes through terminals, prompts and nano, and lists each text that they have formed. */
export class Typing implements TypingObserver {
	private readonly editors = new Map<object, Editor>();
	private readonly terminals = new Map<object, Terminal>();
	/** The last command that was entered anywhere. It's the one that asks for input, even in another machine's terminal. */
	command = '';
	/** The line that the last deletion has left. Further deletions add nothing to the draft before the first. */
	private erased: Traced | undefined;

	constructor(
		private readonly keyboard: Keyboard,
		private readonly writing: Writing
	) {}

	edited(id: object, edit: ObservedEdit): void {
		const { purpose, text, cursor, key } = edit;
		const editor = this.editors.get(id) ?? {
			purpose,
			line: EMPTY,
			before: this.linesBefore(purpose),
			isUnlisted: false
		};
		this.editors.set(id, editor);
		const typed = { text: edit.typed, cells: this.keyboard.take(edit.typed, purpose.kind === 'line') };
		if (purpose.kind === 'line' && key === 'ctrl-c') this.terminal(id).unread = [];
		if (purpose.kind !== 'file') this.noteWordEnds(editor.line, key);
		if (text !== editor.line.text) {
			editor.line = edit.isRecalled ? this.recalled(editor, text) : this.changed(editor, edit, typed);
			editor.isUnlisted = true;
		}
		editor.purpose = purpose;
		const query = edit.search && this.editors.get(edit.search)!.line;
		if (query && text.startsWith(query.text, cursor))
			for (const [i, cell] of query.cells.entries()) this.writing.copies.set(cell, editor.line.cells[cursor + i]!);
	}

	entered(id: object): void {
		const editor = this.editors.get(id);
		if (!editor) return;
		const { purpose } = editor;
		// A terminal's line stays a draft until a program reads it.
		const entry = this.list(editor, purpose.kind === 'line');
		if (purpose.kind === 'line') this.terminal(id).unread.push(editor.line);
		if (purpose.kind !== 'file') this.editors.delete(id);
		if (purpose.kind !== 'command') return;
		const terminal = this.terminal(purpose.terminal);
		if (purpose.isContinued) this.unlist(terminal.command);
		Object.assign(terminal, { command: entry, input: undefined });
		this.command = entry.text;
		// The shell refuses a line with `"Hello!World"`, and has to refuse it with the placeholder, too.
		const expanded = expandHistory(editor.line.text, []);
		const at = 'error' in expanded ? editor.line.text.indexOf(expanded.error.split(': ')[0]!) : -1;
		if (at >= 0) this.writing.signs.set(editor.line.cells[at]!, '!');
	}

	read(id: object, text: string, { canonical, isSecret }: { canonical: boolean; isSecret: boolean }): void {
		const terminal = this.terminal(id);
		if (!canonical) {
			// An editor is going to handle these characters again.
			for (const line of terminal.unread.splice(0)) this.keyboard.press(id, joined(line, NEWLINE));
			if (isSecret) this.addInput(terminal, 'unseen', { text, cells: this.keyboard.take(text, true) });
		} else if (terminal.unread[0]?.text === text.replace(/\n$/, '')) {
			const line = terminal.unread.shift()!;
			this.addInput(terminal, isSecret ? 'unseen' : 'input', joined(line, NEWLINE));
		}
	}

	/** Lists what's left in the editors, and the keys that never reached one. */
	finish(): void {
		for (const editor of this.editors.values()) if (editor.isUnlisted) this.list(editor, true);
		for (const line of this.keyboard.untaken())
			this.writing.entries.push({ ...line, kind: 'command', name: '', isDraft: true });
	}

	private addInput(terminal: Terminal, kind: 'input' | 'unseen', line: Traced): void {
		const { input } = terminal;
		const continues =
			input?.kind === kind && input.name === this.command && (kind === 'input' || !input.text.endsWith('\n'));
		if (continues) this.unlist(input);
		const start = continues ? input : kind === 'input' ? untraced(`${this.command} <<'\uFFFC'\n`) : EMPTY;
		terminal.input = { ...joined(start, line), kind, name: this.command, isDraft: false };
		this.writing.entries.push(terminal.input);
	}

	/** Returns the line after a key. The cursor says where it has changed, which the two texts alone leave open. */
	private changed(editor: Editor, { text, cursor, key }: ObservedEdit, typed: Traced): Traced {
		const { line } = editor;
		const growth = text.length - line.text.length;
		const at = cursor - Math.max(0, growth);
		const atCursor = { at, remove: Math.max(0, -growth), insert: text.slice(at, cursor) };
		const isAtCursor =
			at >= 0 && text === line.text.slice(0, at) + atCursor.insert + line.text.slice(at + atCursor.remove);
		const { at: from, remove, insert } = isAtCursor ? atCursor : changeBetween(line.text, text);
		if (remove > 0) {
			if (editor.isUnlisted && line !== this.erased) this.list(editor, true);
			this.writing.erase(line, from, from + remove);
		}
		const inserted =
			insert === typed.text
				? typed
				: key === 'tab'
					? untraced(insert)
					: (rearranged(sliced(line, from, from + remove), insert) ?? this.earlier(insert));
		const result = joined(sliced(line, 0, from), inserted, sliced(line, from + remove));
		this.erased = insert === '' ? result : undefined;
		return result;
	}

	private recalled(editor: Editor, text: string): Traced {
		if (editor.isUnlisted) this.list(editor, true);
		return this.earlier(text);
	}

	/** Traces a text that wasn't typed just now, such as a line from the history, to where it was written. */
	private earlier(text: string): Traced {
		const { entries } = this.writing;
		const find = (part: string): Traced | undefined => {
			const entry = entries.findLast((one) => one.text === part) ?? entries.findLast((one) => one.text.includes(part));
			const at = entry?.text.lastIndexOf(part) ?? 0;
			return entry && sliced(entry, at, at + part.length);
		};
		const whole = find(text);
		if (whole) return whole;
		const words = text.split(/([\s;]+)/).map((word, i) => (i % 2 === 0 && find(word)) || untraced(word));
		return { text, cells: words.flatMap(({ cells }) => cells) };
	}

	private noteWordEnds({ text, cells }: Traced, key: string): void {
		const match = WORD_KEY.exec(key);
		if (!match) return;
		for (const { 0: end, index } of text.matchAll(match.groups!['letters'] ? /[^\p{L}\p{N}]/gu : /\s/g))
			this.writing.signs.set(cells[index]!, end === ' ' ? ' ' : '_');
	}

	private list(editor: Editor, isDraft: boolean): Entry {
		const { purpose, before, line } = editor;
		const isUnseen = purpose.kind === 'line' && purpose.isSecret;
		const kind = purpose.kind === 'file' ? 'nano' : isUnseen ? 'unseen' : 'command';
		const entry: Entry = {
			...joined(before, line),
			kind,
			name: purpose.kind === 'file' ? purpose.path : this.command,
			isDraft
		};
		editor.isUnlisted = false;
		this.writing.entries.push(entry);
		return entry;
	}

	/** Removes an entry that a longer one replaces. */
	private unlist(entry: Entry | undefined): void {
		const at = this.writing.entries.lastIndexOf(entry!);
		if (at >= 0) this.writing.entries.splice(at, 1);
	}

	private linesBefore(purpose: Purpose): Traced {
		const command = purpose.kind === 'command' && purpose.isContinued && this.terminal(purpose.terminal).command;
		return command ? joined(command, NEWLINE) : EMPTY;
	}

	private terminal(id: object): Terminal {
		if (!this.terminals.has(id)) this.terminals.set(id, { unread: [] });
		return this.terminals.get(id)!;
	}
}

/** Traces a text that has the characters of another one in a new order or case, as after Ctrl-T. */
function rearranged(removed: Traced, text: string): Traced | undefined {
	if (removed.text.length !== text.length) return undefined;
	const left = removed.text.toLowerCase().split('');
	const cells = text.split('').map((character) => {
		const at = left.indexOf(character.toLowerCase());
		left[at] = '';
		return removed.cells[at] ?? NO_CELL;
	});
	return { text, cells };
}
