import type { IMarker, Terminal } from '@xterm/xterm';
import { cursorRow, linesFrom, PROMPT } from './buffer-lines.ts';

/** What stands behind a prompt and hasn't been run yet. */
export interface EditedLine {
	text: string;
	/** The prompt is a shell's first one, not that of a here-document or of a database. */
	isCommand: boolean;
}

const BRACKETED_PASTE = 2004;
const ANY_PROMPT = /^.*?[$#>] /;

/** Reads the line that a shell is editing off the screen. A line editor asks for marks around pastes just before its prompt. */
export class EditedLines {
	/** How many lines have been begun. */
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

	/** undefined while no line is being edited. */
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

/** @param lines from the one with the prompt on */
export function editedIn(lines: readonly string[]): EditedLine | undefined {
	// After a list of completions, the prompt is drawn again.
	const again = ANY_PROMPT.exec(lines[0] ?? '')?.[0];
	const at = lines.findLastIndex((line) => PROMPT.test(line) || (again !== undefined && line.startsWith(again)));
	const prompt = ANY_PROMPT.exec(lines[at] ?? '')?.[0];
	if (prompt === undefined) return undefined;
	return { text: lines.slice(at).join('\n').slice(prompt.length), isCommand: !prompt.endsWith('> ') };
}
