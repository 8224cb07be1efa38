import { EVENT_ID, load, parseEvents, type LoadOptions, type YAMLException } from 'js-yaml';
import { LESSON_LIMITS, describeLimit } from '../lesson-limits.ts';
import { missingQuotes } from './missing-quotes.ts';

/**
 * Parses YAML, enforcing the limits on nesting and alias expansion.
 * @param fail called with a 1-based line number in `text` and an error message
 * @param invalid the prefix for syntax error messages
 */
export function readYaml(
	text: string,
	fail: (line: number, problem: string) => never,
	invalid = "this isn't valid YAML",
	schema?: LoadOptions['schema']
): unknown {
	const options = { maxDepth: LESSON_LIMITS.yamlNesting, ...(schema && { schema }) };
	let value: unknown;
	try {
		value = load(text, options);
	} catch (error) {
		const { mark, reason = String(error) } = error as Partial<YAMLException>;
		const line = (mark?.line ?? 0) + 1;
		if (reason.includes('maxDepth')) fail(line, `this is nested too deeply. ${describeLimit('yamlNesting', 'levels')}`);
		const quotes = missingQuotes(text, line - 1, options);
		return quotes ? fail(quotes.line, quotes.advice) : fail(line, `${invalid}: ${reason}.`);
	}
	const at = text.includes('*') ? aliasBeyondLimit(text) : undefined;
	if (at === undefined) return value;
	const line = text.slice(0, at).split('\n').length;
	return fail(line, `the aliases up to here stand for too much text. ${describeLimit('aliases', 'characters')}`);
}

export const isMap = (value: unknown): value is Record<string, unknown> =>
	typeof value === 'object' && value !== null && !Array.isArray(value);

/**
 * Returns the offset of the first alias that exceeds the expansion limit, if any. js-yaml shares aliased values, but
 * serializing the result would expand them.
 */
function aliasBeyondLimit(text: string): number | undefined {
	const sizes = new Map<string, number>();
	const open: { anchor: string; start: number }[] = [];
	let size = 0;
	let repeated = 0;
	for (const event of parseEvents(text, {})) {
		const anchor = 'anchorStart' in event ? text.slice(event.anchorStart, event.anchorEnd) : '';
		if (event.type === EVENT_ID.ALIAS) {
			size += sizes.get(anchor)!;
			repeated += sizes.get(anchor)!;
			if (repeated > LESSON_LIMITS.aliases) return event.anchorStart;
		} else if (event.type === EVENT_ID.SCALAR) {
			sizes.set(anchor, event.valueEnd - event.valueStart + 1);
			size += sizes.get(anchor)!;
		} else if (event.type === EVENT_ID.POP) {
			const closed = open.pop()!;
			sizes.set(closed.anchor, size - closed.start);
		} else {
			// An alias inside its own anchor would expand forever.
			sizes.set(anchor, Infinity);
			open.push({ anchor, start: size++ });
		}
	}
	return undefined;
}
