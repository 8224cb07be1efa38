import { formatG } from './numbers.ts';
import { isPlainString, resolveScalar } from './scalar.ts';

/** A value to write as YAML. Mappings use Map, because plain objects would reorder numeric keys. */
export type YamlOut = null | boolean | number | string | YamlOut[] | Map<string, YamlOut>;

/**
 * The version of Go's YAML library to imitate. Compose uses v4, which wraps long strings and single-quotes words such
 * as `yes`.
 */
type Library = 'v3' | 'v4';

/** Serialises a document like gopkg.in/yaml.v3, with a two-space indent. Source: emitterc.go, encode.go. */
export function writeYaml(root: Map<string, YamlOut>, library: Library = 'v3'): string {
	return root.size === 0 ? '{}\n' : mapping(root, 0, library).trimStart();
}

/**
 * Formats the value after a colon or dash, including the final newline. `column` is the position after that colon or
 * dash.
 */
function value(item: YamlOut, indent: number, column: number, library: Library): string {
	const inList = column < indent;
	if (item instanceof Map) {
		if (item.size === 0) return ' {}\n';
		return inList ? ` ${mapping(item, indent, library).slice(indent)}` : `\n${mapping(item, indent, library)}`;
	}
	if (Array.isArray(item)) {
		if (item.length === 0) return ' []\n';
		return inList ? ` ${sequence(item, indent, library).slice(indent)}` : `\n${sequence(item, indent, library)}`;
	}
	const text = scalar(item, indent, library);
	return ` ${library === 'v4' && !text.startsWith('|') ? folded(text, column + 1, indent) : text}\n`;
}

const LINE_WIDTH = 80;

/** Wraps a long scalar at the first space past `LINE_WIDTH`. Runs of spaces can only be split inside double quotes. */
function folded(text: string, start: number, indent: number): string {
	const chars = [...text];
	const margin = /^["']/.test(text) ? 1 : 0;
	let column = start;
	const pieces = chars.map((char, i) => {
		const isInside = i > margin && i < chars.length - 1 - margin;
		const isBeforeSpace = chars[i + 1] === ' ';
		const canBreak = char === ' ' && isInside && chars[i - 1] !== ' ' && (!isBeforeSpace || text[0] === '"');
		if (column++ <= LINE_WIDTH || !canBreak) return char;
		column = indent + (isBeforeSpace ? 1 : 0);
		return `\n${' '.repeat(indent)}${isBeforeSpace ? '\\' : ''}`;
	});
	return pieces.join('');
}

function mapping(items: Map<string, YamlOut>, indent: number, library: Library): string {
	let text = '';
	for (const [key, item] of items) {
		const name = keyText(key, library);
		// Long and multi-line keys need YAML's explicit `? key` syntax.
		if (key.length > 128 || key.includes('\n')) text += `${' '.repeat(indent)}? ${name}\n${' '.repeat(indent)}:`;
		else text += `${' '.repeat(indent)}${name}:`;
		text += value(item, indent + 2, indent + name.length + 1, library);
	}
	return text;
}

function sequence(items: readonly YamlOut[], indent: number, library: Library): string {
	return items.map((item) => `${' '.repeat(indent)}-${value(item, indent + 2, indent + 1, library)}`).join('');
}

function keyText(key: string, library: Library): string {
	if (key === '') return '""';
	return key.includes('\n') ? doubleQuoted(key) : scalar(key, 0, library);
}

function scalar(item: null | boolean | number | string, indent: number, library: Library): string {
	if (typeof item === 'number') return numberText(item);
	if (typeof item !== 'string') return String(item);
	const facts = analyse(item);
	if (item.includes('\n')) return facts.blockAllowed ? literal(item, indent) : doubleQuoted(item);
	if (!isPlainString(item)) {
		return library === 'v4' && typeof resolveScalar(item) === 'string' ? `'${item}'` : doubleQuoted(item);
	}
	if (facts.plainAllowed) return item;
	return facts.singleQuotedAllowed ? `'${item.replaceAll("'", "''")}'` : doubleQuoted(item);
}

/** Formats a number for YAML. Floats use Go's %g format. */
function numberText(item: number): string {
	if (Number.isNaN(item)) return '.nan';
	if (!Number.isFinite(item)) return item > 0 ? '.inf' : '-.inf';
	return Number.isInteger(item) && Math.abs(item) < 1e21 ? String(item) : formatG(item);
}

/**
 * Determines which scalar styles can represent a string, like libyaml's yaml_emitter_analyze_scalar in block context.
 */
function analyse(text: string): { plainAllowed: boolean; singleQuotedAllowed: boolean; blockAllowed: boolean } {
	// Characters above U+FFFF count as non-printable.
	const special = /[^\t\n\u0020-\u007e\u00a0-\ud7ff\ue000-\ufefe\uff00-\ufffd]/.test(text);
	const spaceBreak = / [\n\r\u0085\u2028\u2029]/.test(text);
	const breakSpace = /[\n\r\u0085\u2028\u2029] /.test(text);
	const tab = text.includes('\t');
	const edges = /^[ \n\r\u0085\u2028\u2029]|[ \n\r\u0085\u2028\u2029]$/.test(text);
	const indicators =
		/^(---|\.\.\.)/.test(text) ||
		/^[#,[\]{}&*!|>'"%@`]/.test(text) ||
		/^[?:-]([ \t\n\r]|$)/.test(text) ||
		/:([ \t\n\r]|$)/.test(text) ||
		/[ \t\n\r]#/.test(text);
	const broken = spaceBreak || tab || special;
	return {
		plainAllowed: !edges && !breakSpace && !broken && !indicators && !/[\n\r\u0085\u2028\u2029]/.test(text),
		singleQuotedAllowed: !breakSpace && !broken,
		blockAllowed: !/ $/.test(text) && !spaceBreak && !special
	};
}

function literal(text: string, indent: number): string {
	const hint = /^[ \n]/.test(text) ? '2' : '';
	const chomp = !text.endsWith('\n') ? '-' : text === '\n' || text.endsWith('\n\n') ? '+' : '';
	// Drop a leading newline, because Go's emitter uses it to end the `|` header line.
	const rest = text.startsWith('\n') ? text.slice(1) : text;
	if (rest === '') return `|${hint}${chomp}`;
	const body = rest.endsWith('\n') ? rest.slice(0, -1) : rest;
	const lines = body.split('\n').map((line) => (line === '' ? '' : ' '.repeat(indent) + line));
	return `|${hint}${chomp}\n${lines.join('\n')}`;
}

const ESCAPES: Record<string, string> = {
	'\0': '0',
	'\u0007': 'a',
	'\b': 'b',
	'\t': 't',
	'\n': 'n',
	'\v': 'v',
	'\f': 'f',
	'\r': 'r',
	'\u001b': 'e',
	'"': '"',
	'\\': '\\',
	'\u0085': 'N',
	'\u00a0': '_',
	'\u2028': 'L',
	'\u2029': 'P'
};

function doubleQuoted(text: string): string {
	let out = '';
	for (const char of text) {
		const code = char.codePointAt(0)!;
		const isPrintable =
			(code >= 0x20 && code <= 0x7e) ||
			(code >= 0xa0 && code <= 0xd7ff) ||
			(code >= 0xe000 && code <= 0xfffd && code !== 0xfeff);
		const escape = ESCAPES[char];
		if (escape !== undefined && char !== '\u00a0') out += `\\${escape}`;
		else if (isPrintable) out += char;
		else out += code <= 0xff ? `\\x${hex(code, 2)}` : code <= 0xffff ? `\\u${hex(code, 4)}` : `\\U${hex(code, 8)}`;
	}
	return `"${out}"`;
}

function hex(code: number, digits: number): string {
	return code.toString(16).toUpperCase().padStart(digits, '0');
}

/** Compares mapping keys in natural order, treating runs of digits as numbers. Source: yaml.v3 sorter.go. */
export function compareKeys(left: string, right: string): number {
	const a = [...left];
	const b = [...right];
	let digits = false;
	for (let i = 0; i < a.length && i < b.length; i++) {
		if (a[i] === b[i]) {
			digits = isDigit(a[i]);
			continue;
		}
		const isLetterA = isLetter(a[i]!);
		const isLetterB = isLetter(b[i]!);
		if (isLetterA && isLetterB) return a[i]! < b[i]! ? -1 : 1;
		if (isLetterA || isLetterB) return (digits ? isLetterA : isLetterB) ? -1 : 1;
		let valueA = 0;
		let valueB = 0;
		if (a[i] === '0' || b[i] === '0') {
			for (let j = i - 1; j >= 0 && isDigit(a[j]); j--) {
				if (a[j] !== '0') {
					valueA = valueB = 1;
					break;
				}
			}
		}
		let endA = i;
		let endB = i;
		for (; isDigit(a[endA]); endA++) valueA = valueA * 10 + Number(a[endA]);
		for (; isDigit(b[endB]); endB++) valueB = valueB * 10 + Number(b[endB]);
		if (valueA !== valueB) return valueA - valueB;
		if (endA !== endB) return endA - endB;
		return a[i]! < b[i]! ? -1 : 1;
	}
	return a.length - b.length;
}

function isDigit(char: string | undefined): boolean {
	return char !== undefined && /^\p{Nd}$/u.test(char);
}

function isLetter(char: string): boolean {
	return /^\p{L}$/u.test(char);
}
