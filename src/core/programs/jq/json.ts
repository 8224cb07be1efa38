import type { Value } from '@gabrielbryk/jq-ts';
import { appendChecked, LimitError, LIMITS, nest } from '../../sim/limits/limits.ts';
import { spend } from '../../sim/process.ts';

export class JsonError extends Error {
	override name = 'JsonError';
}

/** Parses a stream of JSON values line by line, such as the output of `docker events`. */
export class JsonReader {
	/** Number of complete lines read so far. */
	lines = 0;
	private text = '';
	private depth = 0;
	private isInString = false;
	private column = 0;

	/**
	 * Consumes a line and yields each value that it completes.
	 * @throws JsonError on reaching invalid JSON.
	 */
	*feed(line: string): Iterable<Value> {
		const number = this.lines + 1;
		if (line.endsWith('\n')) this.lines++;
		spend(line.length / 16);
		const fail = (what: string, end: number): JsonError => {
			const where =
				line[end - 1] === '\n'
					? `line ${number + 1}, column 0`
					: `line ${number}, column ${Math.min(end, line.length)}`;
			return new JsonError(`${what}${end > line.length ? ' at EOF' : ''} at ${where}`);
		};
		this.column = line.endsWith('\n') ? 0 : line.length;
		for (let at = number === 1 && line.startsWith('\ufeff') ? 1 : 0; at < line.length;) {
			const start = at;
			const character = line[at++]!;
			if (this.isInString) {
				if (character === '\\') at++;
				this.isInString = character !== '"';
			} else if (character === '"') this.isInString = true;
			else if ('[{'.includes(character) && ++this.depth > LIMITS.nesting) throw new LimitError('nesting');
			else if (']}'.includes(character) && --this.depth < 0) throw fail(`Unmatched '${character}'`, at);
			else if (/\s/.test(character)) continue;
			else if (!'[]{}:,'.includes(character)) {
				while (at < line.length && !/[\s"[\]{}:,]/.test(line[at]!)) at++;
				const word = line.slice(start, at);
				if (!/^(true|false|null|-?\d+(\.\d+)?([eE][-+]?\d+)?)$/.test(word))
					throw fail(/^[tfn]/.test(word) ? 'Invalid literal' : 'Invalid numeric literal', at + 1);
			} else if (this.depth === 0 && ':,'.includes(character))
				throw fail(character === ',' ? "Expected value before ','" : "Expected string key before ':'", at);
			if (character === '}' || character === ']') {
				if (this.text.endsWith(','))
					throw fail(`Expected another ${character === ']' ? 'array element' : 'key-value pair'}`, at);
			}
			this.text = appendChecked(
				this.text,
				line.slice(start, at) + (this.isInString || /["[\]{}:,]/.test(character) ? '' : ' ')
			);
			if (this.depth > 0 || this.isInString) continue;
			const value = tryParse(this.text);
			this.text = '';
			if (value === undefined) throw fail('Expected separator between values', at);
			yield value;
		}
	}

	/**
	 * Marks the end of the input.
	 * @throws JsonError if a value is incomplete.
	 */
	end(): void {
		if (this.text !== '')
			throw new JsonError(
				`Unfinished ${this.isInString ? 'string' : 'JSON term'} at EOF at line ${this.lines + 1}, column ${this.column}`
			);
	}
}

function tryParse(text: string): Value | undefined {
	try {
		return JSON.parse(text) as Value;
	} catch (error) {
		if (error instanceof SyntaxError) return undefined;
		throw error;
	}
}

export interface Layout {
	/** The indentation per level, or '' for compact output on one line. */
	indent: string;
	sortsKeys: boolean;
	hasColours: boolean;
}

const COLOURS = { null: '1;30', scalar: '0;39', string: '0;32', key: '34;1', bracket: '1;39' };

/**
 * Formats a value like jq.
 * @throws LimitError if the value is too large or too deeply nested.
 */
export function formatJson(value: Value, layout: Layout): string {
	const { indent, sortsKeys, hasColours } = layout;
	let text = '';
	const put = (piece: string, colour?: keyof typeof COLOURS): void => {
		spend(0.25);
		text = appendChecked(text, hasColours && colour ? `\x1b[${COLOURS[colour]}m${piece}\x1b[0m` : piece);
	};
	const print = (item: Value, margin: string): void => {
		if (item === null) return put('null', 'null');
		if (typeof item === 'string') return put(quoted(item), 'string');
		if (typeof item !== 'object') return put(typeof item === 'number' ? numberText(item) : String(item), 'scalar');
		const isArray = Array.isArray(item);
		const entries = Object.entries(item);
		if (sortsKeys && !isArray) entries.sort(([a], [b]) => (a < b ? -1 : 1));
		put(isArray ? '[' : '{', 'bracket');
		for (const [i, [key, member]] of entries.entries()) {
			if (i > 0) put(',', 'bracket');
			if (indent !== '') put(`\n${margin}${indent}`);
			if (!isArray) {
				put(quoted(key), 'key');
				put(indent === '' ? ':' : ': ', 'bracket');
			}
			nest(() => print(member, margin + indent));
		}
		if (indent !== '' && entries.length > 0) put(`\n${margin}`);
		put(isArray ? ']' : '}', 'bracket');
	};
	print(value, '');
	return text;
}

function quoted(text: string): string {
	return JSON.stringify(text.replace(/[\udc80-\udcff]/gu, '\ufffd')).replaceAll('\x7f', '\\u007f');
}

/** Formats a number like jq, which switches to exponent notation sooner than JavaScript. */
function numberText(given: number): string {
	if (Number.isNaN(given)) return 'null';
	const number = Math.max(-Number.MAX_VALUE, Math.min(Number.MAX_VALUE, given));
	const [digits = '', power = ''] = number.toExponential().split('e');
	const exponent = Number(power);
	if (exponent >= -4 && exponent < digits.replace(/\D/g, '').length + 15) return String(number);
	return `${digits}e${power[0]}${power.slice(1).padStart(2, '0')}`;
}
