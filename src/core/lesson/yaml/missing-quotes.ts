// Recognises text that needs quotes. js-yaml reports it as "bad indentation", an unknown tag or the like.
import { EVENT_ID, load, parseEvents, SCALAR_STYLE, type LoadOptions, type YAMLException } from 'js-yaml';

/** The advice for a value that should be text, but that YAML has read as a number, a list or a map. */
export const NEEDS_QUOTES = 'Put this text in quotes, or YAML reads it as something else.';

/** The warning for a text that a `#` has cut short. */
export const CUT_SHORT = 'YAML drops the `#` and everything after it. Put the text that learners should see in quotes.';

/** Matches what comes before a line's value: the indentation, the dashes of lists and a key. */
const BEFORE_VALUE = /^ *(?:- +)*(?:[\w-]+: +)?/;
/** Matches prose: two words in a row, or a Chinese character. */
const WORDS = /\p{L} \p{L}|\p{Script=Han}/u;
/** Longest text that the advice repeats with its quotes. */
const MAX_EXAMPLE = 200;

/**
 * Returns the advice to quote a line's value, if the parser gets past its error once that value is quoted.
 * @param errorLine the 0-based line of the parser's error
 */
export function missingQuotes(
	text: string,
	errorLine: number,
	options: LoadOptions
): { line: number; advice: string } | undefined {
	const lines = text.split('\n');
	// The parser only notices an unclosed quote on the next line.
	for (const index of [errorLine, errorLine - 1]) {
		const line = lines[index] ?? '';
		const before = BEFORE_VALUE.exec(line)![0];
		const value = line.slice(before.length).trimEnd();
		const hasQuote = /^["']/.test(value);
		const isBrokenMap = /^\[? *\{ *[\w-]+:/.test(value);
		if (before.trim() === '' || isBrokenMap || (index < errorLine && !hasQuote)) continue;
		const quoted = JSON.stringify(value);
		if (errorLineOf(lines.with(index, before + quoted).join('\n'), options) <= errorLine) continue;
		if (hasQuote)
			return {
				line: index + 1,
				advice:
					'Put this text in quotes, from its start to its end. Between double quotes, write \\" for " and \\\\ for \\.'
			};
		return {
			line: index + 1,
			advice: value.length > MAX_EXAMPLE ? NEEDS_QUOTES : `Put this text in quotes: ${quoted}`
		};
	}
	return undefined;
}

/**
 * Returns the lines where an unquoted text seems to go on after a `#`, which starts a comment in YAML.
 * @param text valid YAML
 * @param firstLine the line number at which `text` starts in its file
 */
export function linesCutShort(text: string, firstLine: number): number[] {
	if (!text.includes(' #')) return [];
	const lines: number[] = [];
	let [offset, line] = [0, firstLine];
	for (const event of parseEvents(text, {})) {
		if (event.type !== EVENT_ID.SCALAR || event.style !== SCALAR_STYLE.PLAIN || event.valueEnd < offset) continue;
		for (; offset < event.valueEnd; offset++) if (text[offset] === '\n') line++;
		const comment = /^ +#(\d)?/.exec(text.slice(offset));
		// Settings and expressions often have real comments, so only words or a number such as `#1` are suspicious.
		if (comment && (comment[1] || WORDS.test(text.slice(event.valueStart, offset)))) lines.push(line);
	}
	return lines;
}

/** Returns the 0-based line of the first syntax error, or Infinity if there's none. */
function errorLineOf(text: string, options: LoadOptions): number {
	try {
		load(text, options);
		return Infinity;
	} catch (error) {
		return (error as Partial<YAMLException>).mark?.line ?? 0;
	}
}
