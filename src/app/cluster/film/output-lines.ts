/** The most lines of a command's output that a film shows. */
const MAX_LINES = 4;
/** The shortest part of a pattern that identifies a line. */
const MIN_FRAGMENT = 4;

/**
 * Returns the few lines of an output that a film shows: the first, those that the lesson expects, and as
 * many from the top as there's room for. A "…" at the end says that there are more.
 * @param expected glob patterns that the output matches
 */
export function outputLines(text: string, expected: readonly string[] = []): string[] {
	const lines = text.split('\n').filter((line) => line.trim() !== '');
	if (lines.length <= MAX_LINES) return lines;
	const fragments = expected.flatMap((pattern) => pattern.split(/[*\n]/)).map((part) => part.trim());
	const matches = fragments
		.filter((part) => part.length >= MIN_FRAGMENT)
		.map((part) => lines.findIndex((line) => line.includes(part)));
	const kept = [...new Set([0, ...matches.filter((index) => index >= 0), ...lines.keys()])].slice(0, MAX_LINES);
	return kept.sort((a, b) => a - b).map((line, index) => lines[line]! + (index === MAX_LINES - 1 ? ' …' : ''));
}
