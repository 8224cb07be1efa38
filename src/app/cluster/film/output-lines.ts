/** The most lines of a command's output that a film shows. */
const MAX_LINES = 4;
/** The shortest part of a pattern that identifies a line. */
const MIN_FRAGMENT = 4;

/** Matches a line that has nothing but one HTML tag. */
const ONLY_A_TAG = /^\s*<[^<>]*>\s*$/;

/**
 * Returns the few lines of an output that a film shows: those that the lesson expects, the first, the last, and as many
 * from the top as there's room for. A "…" marks each place where lines are left out.
 * @param expected glob patterns that the output matches
 */
export function outputLines(text: string, expected: readonly string[] = []): string[] {
	const lines = text.split('\n').filter((line) => line.trim() !== '');
	if (lines.length <= MAX_LINES) return lines;
	const fragments = expected.flatMap((pattern) => pattern.split(/[*\n]/)).map((part) => part.trim());
	const matches = fragments
		.filter((part) => part.length >= MIN_FRAGMENT)
		.map((part) => lines.findIndex((line) => line.includes(part)))
		.filter((index) => index >= 0);
	const telling = [...lines.keys()].filter((index) => !ONLY_A_TAG.test(lines[index]!));
	const ranked = [...telling.slice(0, 1), ...matches, ...telling.slice(-1), ...telling, ...lines.keys()];
	const kept = [...new Set(ranked)].slice(0, MAX_LINES).sort((a, b) => a - b);
	return kept.map((line, index) => lines[line]! + ((kept[index + 1] ?? lines.length) > line + 1 ? ' …' : ''));
}
