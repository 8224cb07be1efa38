import { requireMemory } from '../../sim/limits/limits.ts';
import { encode } from '../../template/encode.ts';
import { FunctionError } from '../../template/function-error.ts';
import { func, FUNCTIONS, text, type Func } from '../../template/functions.ts';
import type { Value } from '../../template/value.ts';
import { bytesOf, textOf } from '../../sim/utf8.ts';

const onText = (change: (source: string) => string): Func => func('string', (arg) => text(change(String(arg.v))));

/**
 * The functions available in `--format` templates: Go's built-ins plus those from docker/cli templates/templates.go.
 */
export const CLI_FUNCTIONS: ReadonlyMap<string, Func> = new Map([
	...FUNCTIONS,
	...Object.entries({
		json: func('any', (value) => text(encode(value))),
		split: func('string, string', (source, separator) => ({ type: '[]string', v: split(source, separator) })),
		join: func('[]string, string', (list, separator) => text(((list.v ?? []) as string[]).join(String(separator.v)))),
		title: onText(title),
		lower: onText((source) => source.toLowerCase()),
		upper: onText((source) => source.toUpperCase()),
		pad: func('string, int, int', (source, before, after) => text(padded(source, before, after))),
		truncate: func('string, int', (source, length) => text(truncated(String(source.v), Number(length.v))))
	})
]);

/**
 * Returns a function that leaves its argument unchanged, so that table headers aren't transformed. Source: docker/cli
 * templates.go, HeaderFunctions.
 */
const asIs = (parameters: string): Func => func(parameters, (value) => value);
export const HEADER_FUNCTIONS: ReadonlyMap<string, Func> = new Map(
	Object.entries({
		json: asIs('string'),
		split: asIs('string, string'),
		join: asIs('string, string'),
		title: asIs('string'),
		lower: asIs('string'),
		upper: asIs('string'),
		truncate: asIs('string, int')
	})
);

function split(source: Value, separator: Value): string[] {
	const [from, by] = [String(source.v), String(separator.v)];
	return by === '' ? [...from] : from.split(by);
}

/** Capitalises the first letter of each word, like Go's strings.Title. */
function title(source: string): string {
	let last = ' ';
	return [...source]
		.map((char) => {
			const begins = !/[\p{L}\p{N}_]/u.test(last) && (last < '\x80' || /\s/.test(last));
			last = char;
			return begins ? char.toUpperCase() : char;
		})
		.join('');
}

function padded(source: Value, before: Value, after: Value): string {
	if (source.v === '') return '';
	if (Number(before.v) < 0 || Number(after.v) < 0) throw new FunctionError('strings: negative Repeat count');
	requireMemory(Number(before.v) + Number(after.v));
	return ' '.repeat(Number(before.v)) + String(source.v) + ' '.repeat(Number(after.v));
}

function truncated(source: string, length: number): string {
	const bytes = bytesOf(source);
	if (bytes.length < length) return source;
	if (length < 0) throw new FunctionError(`runtime error: slice bounds out of range [:${length}]`);
	return textOf(bytes.slice(0, length));
}
