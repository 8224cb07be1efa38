import type { IMarker, Terminal } from '@xterm/xterm';
import { cursorRow, linesFrom, PROMPT } from './buffer-lines.ts';
import { promptLength } from './pasted-prompt.ts';

/** The text typed at a prompt that hasn't been submitted yet. */
export interface EditedLine {
	text: string;
	/** True at the shell's primary prompt. False at a continuation prompt or a database client's prompt. */
	isCommand: boolean;
}

const BRACKETED_PASTE = 2004;
const ANY_PROMPT = /^.*?[$#>] /;

/**
 * Reads the line being edited from the terminal's buffer. Prompts are detected by the escape sequence that enables
 * bracketed paste.
 */
export class EditedLines {
	/** The number of prompts seen so far. */
	count = 0;
	private begin: IMarker | undefined;

	constructor(private readonly terminal: Terminal) {
		terminal.parser.registerCsiHandler({ prefix: '?', final: 'h' }, (modes) => {
			if (modes.includes(BRACKETED_PASTE)) {
				this.count++;
				this.begin?.dispose();
				this.begin = terminal.registerMarker();
			}
			return false;
		});
	}

	/** The line being edited, or undefined if there's no prompt. */
	get current(): EditedLine | undefined {
		const { terminal, begin } = this;
		const buffer = terminal.buffer.active;
		if (!terminal.modes.bracketedPasteMode || buffer.type !== 'normal') return undefined;
		const cursor = cursorRow(terminal);
		let last = cursor;
		while (last + 1 < buffer.length && buffer.getLine(last + 1)!.translateToString(true) !== '') last++;
		const first = begin && !begin.isDisposed ? Math.min(begin.line, cursor) : cursor;
		return editedIn(linesFrom(terminal, first, last).map(({ text }) => text));
	}
}

/** @param lines the terminal's lines, starting at the prompt */
export function editedIn(lines: readonly string[]): EditedLine | undefined {
	// Use the last copy of the prompt, because the shell redraws it after listing completions.
	const again = ANY_PROMPT.exec(lines[0] ?? '')?.[0];
	const isPrompt = (line: string): boolean => PROMPT.test(line) || (again !== undefined && line.startsWith(again));
	// If the command itself begins with a prompt, the later prompts were pasted, too.
	const isPasted = again !== undefined && promptLength(lines[0]!.slice(again.length)) > 0;
	const at = isPasted ? 0 : lines.findLastIndex(isPrompt);
	const prompt = ANY_PROMPT.exec(lines[at] ?? '')?.[0];
	if (prompt === undefined) return undefined;
	return { text: lines.slice(at).join('\n').slice(prompt.length), isCommand: !prompt.endsWith('> ') };
}
