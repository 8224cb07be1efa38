import { parse as parseShell } from 'unbash';
import type { LessonCommand } from '../lesson-types.ts';

/** A prompt: `mgr1$ `, `root@pi6 $ `, or `root@pi1 ` without a dollar sign, as in the Raspberry Pi article. */
const PROMPT = /^(?:root@([a-z][a-z0-9-]*) ?\$? |([a-z][a-z0-9-]*)\$ )(.*)$/;

/** `mgr1< set test aaa`: a line to type into the program that the previous command started. */
const TYPED = /^([a-z][a-z0-9-]*)< (.*)$/;

/** Replaces no-break spaces, which come with text copied from a web page or a word processor. */
export const withPlainBlanks = (line: string): string => line.replaceAll('\u00a0', ' ');

export const unindented = (line: string, indent: string): string =>
	line.startsWith(indent) ? line.slice(indent.length) : line;

/** Splits a line at its prompt. @returns undefined if it has none */
export function promptedCommand(line: string): LessonCommand | undefined {
	const match = PROMPT.exec(line);
	return match ? { node: match[1] ?? match[2]!, text: match[3]! } : undefined;
}

export const isTypedLine = (line: string): boolean => TYPED.test(line);

/** Adds a typed line to the command before it. @returns the problem if it doesn't belong to that command */
export function addTypedLine(line: string, command: LessonCommand | undefined): string | undefined {
	const [, node = '', text = ''] = TYPED.exec(line)!;
	if (command?.node !== node)
		return `this line is input for a program on \`${node}\`, but there's no command on \`${node}\` right before it.`;
	(command.typed ??= []).push(text);
	return undefined;
}

/**
 * Continues an incomplete command on the following lines, as bash does.
 * @param start what follows the prompt in `lines[first]`
 * @param checkSize is called before each further line, and can throw
 * @returns the whole command, and the index of its last line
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
