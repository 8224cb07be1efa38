/** Longer output is summarised, because listeners can't skip ahead. */
const WHOLE = { lines: 25, characters: 2000 };
/** A summary's number of lines from the start and from the end, and the characters of each. */
const SUMMARY = { first: 6, last: 3, characters: 200 };

const TOKEN = /\b(SWM(?:TKN|KEY)-1-[\w+/]{4})[\w+/-]+/g;
/** Matches Swarm's IDs, and long hexadecimal ones such as digests. */
const ID = /\b(?=[a-z]{0,63}\d)(?=\d{0,63}[a-z])(?:[a-z\d]{25}|[a-f\d]{32,64})\b/g;
/** Matches the rows of a progress display that only repeat its total or its last line. */
const PROGRESS_ROW = /^(?:\d+\/\d+:(?: running)?|verify: Waiting \d+ seconds .*)$/;

export const shortenTokens = (text: string): string =>
	text.replace(TOKEN, '$1…').replace(ID, (id) => `${id.slice(0, 4)}…`);

/**
 * Prepares output for listening. A table's columns are separated by commas.
 * @param shortened returns the sentence that ends a summary of that many lines
 */
export function spokenLines(printed: readonly string[], shortened: (lines: number) => string): string[] {
	const lines = printed
		.map((line) => line.trim())
		.filter((line) => line !== '' && !PROGRESS_ROW.test(line))
		.map((line) => shortenTokens(line).replace(/([:,.]?) {2,}/g, (_, sign: string) => `${sign || ','} `));
	if (lines.length <= WHOLE.lines && lines.join('').length <= WHOLE.characters) return lines;
	const { first, last, characters } = SUMMARY;
	const kept = lines.length > first + last ? [...lines.slice(0, first), '…', ...lines.slice(-last)] : lines;
	return [
		...kept.map((line) => (line.length > characters ? `${line.slice(0, characters)}…` : line)),
		shortened(lines.length)
	];
}
