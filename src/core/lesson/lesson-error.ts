/** An error in a lesson's source, with its file and line number. */
export class LessonError extends Error {
	override name = 'LessonError';
	constructor(
		readonly file: string,
		readonly line: number,
		readonly problem: string
	) {
		super(`${file}:${line}: ${problem}`);
	}
}

/** Returns the error message for an unknown key, suggesting the closest allowed key. */
export function unknownKey(key: string, allowed: readonly string[]): string {
	return unknownWord(`unknown key \`${key}\``, key, allowed);
}

/**
 * Returns the error message for an unknown word, suggesting the closest allowed word.
 * @param what the start of the message, without a full stop
 */
export function unknownWord(what: string, word: string, allowed: readonly string[]): string {
	const near = word && nearestWord(word, allowed, Math.max(2, word.length / 3));
	const hint = near ? `. Did you mean \`${near}\`?` : '.';
	return `${what}${hint} Allowed: ${allowed.join(', ')}.`;
}

/** Returns the known word with the smallest edit distance, or undefined if that distance exceeds `most`. */
export function nearestWord(word: string, known: readonly string[], most: number): string | undefined {
	const near = known.map((name) => ({ name, d: distance(word, name) })).sort((a, b) => a.d - b.d)[0];
	return near && near.d <= most ? near.name : undefined;
}

/** Levenshtein distance. */
function distance(a: string, b: string): number {
	let row = Array.from({ length: b.length + 1 }, (_, i) => i);
	for (let i = 1; i <= a.length; i++) {
		const next = [i];
		for (let j = 1; j <= b.length; j++) {
			next.push(Math.min(next[j - 1]! + 1, row[j]! + 1, row[j - 1]! + (a[i - 1] === b[j - 1] ? 0 : 1)));
		}
		row = next;
	}
	return row[b.length]!;
}
