import type { Files } from '../../sim/fs/files.ts';
import { limitMessage, LIMITS } from '../../sim/limits/limits.ts';

export const HISTORY_FILE = '/root/.bash_history';
/** Maximum number of history entries, which is bash's default HISTSIZE. */
const LINES_MAX = 500;

/**
 * The command history, oldest first. Unlike bash, we write ~/.bash_history after every command, so that newly opened
 * terminals have the full history.
 */
export class History {
	readonly lines: string[];

	constructor(private readonly files: Files) {
		this.lines = files.exists(HISTORY_FILE)
			? files
					.read(HISTORY_FILE)
					.split('\n')
					.filter((line) => line !== '')
					.map(unescapeNewlines)
			: [];
	}

	add(line: string): void {
		if (line.trim() === '') return;
		this.lines.push(line);
		if (this.lines.length > LINES_MAX) this.lines.shift();
		this.save();
	}

	clear(): void {
		this.lines.length = 0;
		this.save();
	}

	/** Removes the entry with this 1-based number. Returns false if there is no such entry. */
	removeAt(number: number): boolean {
		if (!(number >= 1 && number <= this.lines.length)) return false;
		this.lines.splice(number - 1, 1);
		this.save();
		return true;
	}

	private save(): void {
		this.files.mkdir('/root', { parents: true, mode: 0o700 });
		this.files.write(HISTORY_FILE, this.lines.map((line) => `${escapeNewlines(line)}\n`).join(''), 0o600);
	}
}

/** Replaces newlines, so that a multi-line entry takes one line in the history file. */
function escapeNewlines(line: string): string {
	return line.replace(/\n/g, '\u2028');
}

function unescapeNewlines(line: string): string {
	return line.replace(/\u2028/g, '\n');
}

export type HistoryExpansion = { text: string; isChanged: boolean } | { error: string };

/**
 * Expands `!!`, `!$`, `!n`, `!-n` and `!text` in a line. Other word designators, modifiers and `^a^b^` aren't
 * supported. Source: bash(1), HISTORY EXPANSION.
 */
export function expandHistory(line: string, lines: readonly string[]): HistoryExpansion {
	let out = '';
	let isChanged = false;
	let inDouble = false;
	for (let i = 0; i < line.length; i++) {
		const c = line[i]!;
		if (c === '\\') {
			out += c + (line[++i] ?? '');
			continue;
		}
		if (c === "'" && !inDouble) {
			const close = line.indexOf("'", i + 1);
			const end = close < 0 ? line.length : close + 1;
			out += line.slice(i, end);
			i = end - 1;
			continue;
		}
		if (c === '"') inDouble = !inDouble;
		const designator = c === '!' ? /^!(!|\$|-?\d+|[^\s=(;&|"'!$\d-][^\s;&|"':]*)/.exec(line.slice(i)) : null;
		// The `!` in `${!x}`, `$!` and `[!a]` isn't a history reference.
		if (!designator || /[$[{]/.test(line[i - 1] ?? '')) {
			out += c;
			continue;
		}
		const event = eventOf(designator[1]!, lines);
		if (event === undefined) return { error: `${designator[0]}: event not found` };
		out += event;
		if (out.length > LIMITS.line) return { error: limitMessage('line') };
		isChanged = true;
		i += designator[0].length - 1;
	}
	return { text: out, isChanged };
}

function eventOf(designator: string, lines: readonly string[]): string | undefined {
	if (designator === '!') return lines.at(-1);
	if (designator === '$') return lines.at(-1)?.trim().split(/\s+/).at(-1);
	if (/^-\d+$/.test(designator)) return lines.at(Number(designator));
	if (/^\d+$/.test(designator)) return lines[Number(designator) - 1];
	return lines.findLast((line) => line.startsWith(designator));
}
