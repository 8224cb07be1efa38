// Recognises text that needs quotes. js-yaml reports it as "bad indentation", an unknown tag or the like.
import { load, type LoadOptions, type YAMLException } from 'js-yaml';

/** The advice for a value that should be text, but that YAML has read as a number, a list or a map. */
export const NEEDS_QUOTES = 'Put this text in quotes, or YAML reads it as something else.';

/** Matches what comes before a line's value: the indentation, the dashes of lists and a key. */
const BEFORE_VALUE = /^ *(?:- +)*(?:[\w-]+: +)?/;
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

/** Returns the 0-based line of the first syntax error, or Infinity if there's none. */
function errorLineOf(text: string, options: LoadOptions): number {
	try {
		load(text, options);
		return Infinity;
	} catch (error) {
		return (error as Partial<YAMLException>).mark?.line ?? 0;
	}
}
