/** A value in a MongoDB document. */
export type Value = string | number | boolean | null | ObjectId | Value[] | { [key: string]: Value };

/** MongoDB's ObjectId, which is generated for documents inserted without an _id. */
export interface ObjectId {
	$oid: string;
}

export function isObjectId(value: Value | undefined): value is ObjectId {
	return typeof value === 'object' && value !== null && '$oid' in value;
}

export function isDocument(value: Value | undefined): value is { [key: string]: Value } {
	return typeof value === 'object' && value !== null && !Array.isArray(value) && !isObjectId(value);
}

/** The line width at which mongosh wraps objects and arrays. */
const WIDTH = 80;
/** Values nested more deeply than this are printed over several lines. */
const MAX_INLINE_DEPTH = 3;

/**
 * Formats a value like mongosh: { _id: 1, name: 'Ann' }. Unlike mongosh, it doesn't arrange arrays of more than six
 * short values in columns.
 */
export function formatValue(value: Value, indent = 0): string {
	if (typeof value === 'string') return quoted(value);
	if (typeof value !== 'object' || value === null) return String(value);
	if (isObjectId(value)) return `ObjectId('${value.$oid}')`;
	const [open, close] = Array.isArray(value) ? ['[', ']'] : ['{', '}'];
	const parts = Array.isArray(value)
		? value.map((item) => formatValue(item, indent + 2))
		: Object.entries(value).map(([key, item]) => `${keyText(key)}: ${formatValue(item, indent + 2)}`);
	if (parts.length === 0) return open + close;
	const length = parts.reduce((sum, part) => sum + part.length, 2 * parts.length + indent + 11);
	const isShort = length <= WIDTH && levels(value) <= MAX_INLINE_DEPTH && !parts.some((part) => part.includes('\n'));
	if (isShort) return `${open} ${parts.join(', ')} ${close}`;
	const space = ' '.repeat(indent);
	return `${open}\n${parts.map((part) => `${space}  ${part}`).join(',\n')}\n${space}${close}`;
}

/** Formats a value like the legacy `mongo` shell: { "_id" : 1, "name" : "Ann" }. */
export function formatLegacyValue(value: Value): string {
	if (typeof value !== 'object' || value === null) return JSON.stringify(value);
	if (isObjectId(value)) return `ObjectId("${value.$oid}")`;
	if (Array.isArray(value)) return value.length === 0 ? '[ ]' : `[ ${value.map(formatLegacyValue).join(', ')} ]`;
	const fields = Object.entries(value).map(([key, field]) => `${JSON.stringify(key)} : ${formatLegacyValue(field)}`);
	return fields.length === 0 ? '{ }' : `{ ${fields.join(', ')} }`;
}

function levels(value: Value): number {
	if (typeof value !== 'object' || value === null || isObjectId(value)) return 0;
	return 1 + Math.max(0, ...Object.values(value).map(levels));
}

export function keyText(key: string): string {
	return /^[a-zA-Z_][\w]*$/.test(key) ? key : quoted(key);
}

function quoted(text: string): string {
	const quote = !text.includes("'") ? "'" : !text.includes('"') ? '"' : !text.includes('`') ? '`' : "'";
	return (
		quote +
		text
			.replace(/[\\\n\t\r]/g, (c) => ({ '\\': '\\\\', '\n': '\\n', '\t': '\\t', '\r': '\\r' })[c]!)
			.replaceAll(quote, `\\${quote}`) +
		quote
	);
}

/** Compares two values deeply, ignoring the order of fields. */
export function deepEqual(a: Value | undefined, b: Value | undefined): boolean {
	if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
	const keys = Object.keys(a);
	return (
		keys.length === Object.keys(b).length &&
		keys.every((key) => deepEqual((a as Record<string, Value>)[key], (b as Record<string, Value>)[key]))
	);
}
