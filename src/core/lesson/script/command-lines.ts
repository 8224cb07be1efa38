import { parse as parseShell } from 'unbash';
import type { LessonCommand } from '../lesson-types.ts';

/** Matches a line that starts with a prompt, such as `mgr1$ `, `root@pi6 $ ` or `root@pi1 `. */
const PROMPT = /^(?:root@([a-z][a-z0-9-]*) ?\$? |([a-z][a-z0-9-]*)\$ )(.*)$/;

/** Matches a line such as `mgr1< set test aaa`, which is input for the previous command. */
const TYPED = /^([a-z][a-z0-9-]*)< (.*)$/;

/** Replaces no-break spaces, which come with text copied from a web page or a word processor. */
export const withPlainSpaces = (line: string): string => line.replaceAll('\u00a0', ' ');

export const unindented = (line: string, indent: string): string =>
	line.startsWith(indent) ? line.slice(indent.length) : line;

/** Splits a line into the prompt's machine and the command. Returns undefined if the line has no prompt. */
export function promptedCommand(line: string): LessonCommand | undefined {
	const match = PROMPT.exec(line);
	return match ? { node: match[1] ?? match[2]!, text: match[3]! } : undefined;
}

export const isTypedLine = (line: string): boolean => TYPED.test(line);

/**
 * Adds an input line to the previous command. Returns an error message if that command is missing or runs on another
 * machine.
 */
export function addTypedLine(line: string, command: LessonCommand | undefined): string | undefined {
	const [, node = '', text = ''] = TYPED.exec(line)!;
	if (command?.node !== node)
		return `this line is input for a program on \`${node}\`, but there's no command on \`${node}\` right before it.`;
	(command.typed ??= []).push(text);
	return undefined;
}

/**
 * Reads a command that may continue over several lines, as in bash.
 * @param start the text after the prompt in `lines[first]`
 * @param checkSize called before each continuation line, and throws if the command is too long
 * @returns the whole command and the index of its last line
 */
export function wholeCommand(
	start: string,
	lines: readonly string[],
	first: number,
	checkSize: (text: string, continuations: number) => void
): { text: string; last: number } {
	const indent = /^\s*/.exec(lines[first]!)![0];
	let text = start;
	for (let last = first; ; last++) {
		checkSize(text, last - first);
		if (last + 1 >= lines.length || !isIncomplete(text)) return { text, last };
		text += `\n${unindented(lines[last + 1]!, indent).replace(/^> /, '')}`;
	}
}

/** Whether bash would wait for another line: an open quote, loop or heredoc, or a backslash at the end. */
export function isIncomplete(text: string): boolean {
	if (/(^|[^\\])(\\\\)*\\\n?$/.test(text)) return true;
	const script = parseShell(text);
	if (script.errors?.some((e) => /^unterminated/.test(e.message) || e.pos >= text.trimEnd().length)) return true;
	const heredoc = /<<-?\s*(['"]?)([A-Za-z_]\w*)\1/.exec(text);
	return (
		heredoc !== null && !new RegExp(`^\\t*${heredoc[2]!}$`, 'm').test(text.slice(heredoc.index + heredoc[0].length))
	);
}
