// Finds the lines of a lesson in a file that a learner may have changed. Patch programs need the same indentation and the
// same neighbours. Here, lines only have to be in the same order and in the same blocks.

/** A line of a file or of a diff, as it's compared. */
export interface Line {
	text: string;
	indent: number;
	/** How deep it is. YAML allows a list to be as far left as its key, so an item counts as a little deeper. */
	level: number;
	/** Blank lines and comments can be anywhere. */
	isLoose: boolean;
}

export function lineOf(text: string): Line {
	const words = text.trim();
	const indent = text.length - text.trimStart().length;
	return { text: words, indent, level: indent + (/^-(\s|$)/.test(words) ? 0.5 : 0), isLoose: /^(#|$)/.test(words) };
}

/** A line to look for, and what has to be equal in the file's line. */
export interface Wanted {
	line: Line;
	by: (line: Line) => string;
}

/** Quotes and the number of blanks don't matter. */
export const byWords = ({ text }: Line): string => text.replace(/["']/g, '').replace(/\s+/g, ' ');

/** Nor does a comment at the end. */
export const byMeaning = (line: Line): string => byWords(line).replace(/ #.*/, '');

/** `replicas` in `replicas: 2`, or `TAG` in `TAG=v1`. */
export const keyOf = (line: Line): string | undefined => /^([\w.-]+)(?::(?: |$)|=)/.exec(byWords(line))?.[1];

/**
 * Each place where the lines are, as their indexes in the file. If they're in exactly one place without anything between
 * them, only that one counts.
 */
export function findLines(file: readonly Line[], wanted: readonly Wanted[]): number[][] {
	const places = file.flatMap((_, start) => {
		const found = foundFrom(file, wanted, start);
		return found ? [found] : [];
	});
	const tight = places.filter((found) => {
		const between = file.slice(found[0], found.at(-1)! + 1);
		return between.every(({ isLoose }, i) => isLoose || found.includes(found[0]! + i));
	});
	return tight.length === 1 ? tight : places;
}

function foundFrom(file: readonly Line[], wanted: readonly Wanted[], start: number): number[] | undefined {
	const isIt = (at: number, { line, by }: Wanted): boolean => by(file[at]!) === by(line);
	if (!wanted[0] || !isIt(start, wanted[0])) return undefined;
	const found = [start];
	for (const next of wanted.slice(1)) {
		// The lines found so far say how deep the next one is.
		const fits = (level: number): boolean =>
			found.every(
				(at, i) =>
					wanted[i]!.line.isLoose ||
					!isOpen(wanted, i, found.length) ||
					Math.sign(level - file[at]!.level) === Math.sign(next.line.level - wanted[i]!.line.level)
			);
		let shallowest = Infinity;
		let at = found.at(-1)! + 1;
		for (; at < file.length; at++) {
			const { level, isLoose } = file[at]!;
			// A line that's further left has ended the block.
			if (isIt(at, next) && (isLoose || (level <= shallowest && fits(level)))) break;
			if (!isLoose) shallowest = Math.min(shallowest, level);
		}
		if (at === file.length) return undefined;
		found.push(at);
	}
	return found;
}

/** Whether the block of a line hasn't ended before the line `end`. */
function isOpen(wanted: readonly Wanted[], index: number, end: number): boolean {
	const { level } = wanted[index]!.line;
	return wanted.slice(index + 1, end).every(({ line }) => line.isLoose || line.level > level);
}

/** The numbers of these lines in a text, from 1; none unless they're in exactly one place. */
export function numbersOf(lines: readonly string[], text: string): number[] {
	const wanted = lines.filter((one) => one.trim() !== '').map((one) => ({ line: lineOf(one), by: byMeaning }));
	const [found = [], other] = findLines(text.split('\n').map(lineOf), wanted);
	return other ? [] : found.map((at) => at + 1);
}
