// Locates a diff's lines in a file that the learner may have edited. Unlike patch(1), it tolerates different
// indentation and extra lines, as long as order and nesting match.

/** A line of a file or diff, prepared for comparison. */
export interface Line {
	text: string;
	indent: number;
	/**
	 * The nesting depth. List items count as 0.5 deeper than their indentation, because YAML lets them align with their
	 * parent key.
	 */
	level: number;
	/** True for blank lines and comments, which don't affect nesting. */
	isTrivia: boolean;
}

export function parseLine(text: string): Line {
	const words = text.trim();
	const indent = text.length - text.trimStart().length;
	return { text: words, indent, level: indent + (/^-(\s|$)/.test(words) ? 0.5 : 0), isTrivia: /^(#|$)/.test(words) };
}

/** A line to search for. `by` normalizes both lines before they're compared. */
export interface LinePattern {
	line: Line;
	by: (line: Line) => string;
}

/** Normalizes a line by removing quotes and collapsing whitespace. */
export const normalized = ({ text }: Line): string => text.replace(/["']/g, '').replace(/\s+/g, ' ');

/** Normalizes a line's quotes and whitespace, and removes any trailing comment. */
export const withoutComment = (line: Line): string => normalized(line).replace(/ #.*/, '');

/** Returns a line's key, such as `replicas` in `replicas: 2` or `TAG` in `TAG=v1`. */
export const keyOf = (line: Line): string | undefined => /^([\w.-]+)(?::(?: |$)|=)/.exec(normalized(line))?.[1];

/**
 * Returns all matches of the wanted lines, each as a list of line indexes. If exactly one match is contiguous, only
 * that match is returned.
 */
export function findLines(file: readonly Line[], wanted: readonly LinePattern[]): number[][] {
	const matches = file.flatMap((_, start) => {
		const found = foundFrom(file, wanted, start);
		return found ? [found] : [];
	});
	const tight = matches.filter((found) => {
		const between = file.slice(found[0], found.at(-1)! + 1);
		return between.every(({ isTrivia }, i) => isTrivia || found.includes(found[0]! + i));
	});
	return tight.length === 1 ? tight : matches;
}

function foundFrom(file: readonly Line[], wanted: readonly LinePattern[], start: number): number[] | undefined {
	const isIt = (at: number, { line, by }: LinePattern): boolean => by(file[at]!) === by(line);
	if (!wanted[0] || !isIt(start, wanted[0])) return undefined;
	const found = [start];
	for (const next of wanted.slice(1)) {
		// The next line must have the same nesting, relative to the lines matched so far, as in the diff.
		const fits = (level: number): boolean =>
			found.every(
				(at, i) =>
					wanted[i]!.line.isTrivia ||
					!isOpen(wanted, i, found.length) ||
					Math.sign(level - file[at]!.level) === Math.sign(next.line.level - wanted[i]!.line.level)
			);
		let shallowest = Infinity;
		let at = found.at(-1)! + 1;
		for (; at < file.length; at++) {
			const { level, isTrivia } = file[at]!;
			// Reject a match that follows a less indented line, because it belongs to another block.
			if (isIt(at, next) && (isTrivia || (level <= shallowest && fits(level)))) break;
			if (!isTrivia) shallowest = Math.min(shallowest, level);
		}
		if (at === file.length) return undefined;
		found.push(at);
	}
	return found;
}

/** Returns true if the block that starts at line `index` is still open at line `end`. */
function isOpen(wanted: readonly LinePattern[], index: number, end: number): boolean {
	const { level } = wanted[index]!.line;
	return wanted.slice(index + 1, end).every(({ line }) => line.isTrivia || line.level > level);
}

/** Returns the 1-based line numbers of `lines` in a text, or an empty list unless they match exactly once. */
export function findLineNumbers(lines: readonly string[], text: string): number[] {
	const wanted = lines.filter((one) => one.trim() !== '').map((one) => ({ line: parseLine(one), by: withoutComment }));
	const [found = [], other] = findLines(text.split('\n').map(parseLine), wanted);
	return other ? [] : found.map((at) => at + 1);
}
