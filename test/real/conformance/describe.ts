import type { Difference } from './run-script.ts';

const SHOWN = 6;
const LONGEST = 300;

/** Formats a difference, starting at the first line that differs, with invisible characters escaped. */
export function describeDifference(file: string, { line, command, what, real, ours }: Difference): string {
	const theirs = lines(real);
	const own = lines(ours);
	const firstAt = theirs.findIndex((text, i) => text !== own[i]);
	const at = firstAt < 0 ? theirs.length : firstAt;
	const head = `${file}:${line}: ${command.split('\n')[0]!}\n  different ${what}${at > 0 ? `, starting at line ${at + 1}` : ''}\n`;
	const from = commonStart(theirs[at] ?? '', own[at] ?? '');
	return head + shown('real', theirs.slice(at), from) + shown('ours', own.slice(at), from);
}

function lines(text: string): string[] {
	return text === '' ? [] : text.split(/(?<=\n)/);
}

/** Returns the offset from which to print two long lines, so that their first difference is visible. */
function commonStart(real: string, ours: string): number {
	if (Math.max(real.length, ours.length) <= LONGEST) return 0;
	let same = 0;
	while (same < real.length && real[same] === ours[same]) same++;
	return Math.max(0, same - LONGEST / 4);
}

/**
 * Formats up to SHOWN lines of one client's output.
 * @param from the offset at which to start printing the first line
 */
function shown(whose: string, rest: readonly string[], from: number): string {
	if (rest.length === 0) return `    ${whose}: nothing\n`;
	const more = rest.length > SHOWN ? `    ${whose}: … ${rest.length - SHOWN} more lines\n` : '';
	return (
		rest
			.slice(0, SHOWN)
			.map((text, i) => `    ${whose}: ${JSON.stringify(excerpt(text, i === 0 ? from : 0))}\n`)
			.join('') + more
	);
}

function excerpt(text: string, from: number): string {
	const end = from + LONGEST;
	return `${from > 0 ? '…' : ''}${text.slice(from, end)}${end < text.length ? '…' : ''}`;
}
