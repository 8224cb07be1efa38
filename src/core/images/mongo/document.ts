import { isDocument, deepEqual, type Value } from './value.ts';

type Document = Record<string, Value>;

const COMPARISONS: Readonly<Record<string, (a: Value | undefined, b: Value) => boolean>> = {
	$eq: (a, b) => deepEqual(a, b),
	$ne: (a, b) => !deepEqual(a, b),
	$gt: (a, b) => isOrdered(a, b) && a! > b!,
	$gte: (a, b) => isOrdered(a, b) && a! >= b!,
	$lt: (a, b) => isOrdered(a, b) && a! < b!,
	$lte: (a, b) => isOrdered(a, b) && a! <= b!,
	$in: (a, b) => Array.isArray(b) && b.some((item) => deepEqual(a, item)),
	$exists: (a, b) => (a !== undefined) === (b !== false)
};

/** Returns the first operator in a filter that isn't simulated, such as '$regex'. */
export function unknownOperator(filter: Document): string | undefined {
	for (const [key, wanted] of Object.entries(filter)) {
		if (key.startsWith('$')) return key;
		const operator =
			isDocument(wanted) &&
			Object.keys(wanted).find((name) => name.startsWith('$') && !Object.hasOwn(COMPARISONS, name));
		if (operator) return operator;
	}
	return undefined;
}

/** Returns true if a document matches a filter such as { age: { $gt: 30 }, 'address.city': 'Rome' }. */
export function matches(document: Document, filter: Document): boolean {
	return Object.entries(filter).every(([path, wanted]) => {
		const value = valueAt(document, path);
		const isOperation = isDocument(wanted) && Object.keys(wanted).some((name) => name.startsWith('$'));
		if (isOperation)
			return Object.entries(wanted).every(([operator, operand]) => COMPARISONS[operator]!(value, operand));
		// An array field also matches if any of its elements matches.
		return deepEqual(value, wanted) || (Array.isArray(value) && value.some((item) => deepEqual(item, wanted)));
	});
}

export function valueAt(document: Document, path: string): Value | undefined {
	return path
		.split('.')
		.reduce<Value | undefined>(
			(value, key) => (typeof value === 'object' && value !== null ? (value as Document)[key] : undefined),
			document
		);
}

/**
 * Returns a copy of the document with $set, $unset and $inc applied. Returns undefined for other operators and for
 * nested fields, which aren't simulated.
 */
export function update(document: Document, change: Document): Document | undefined {
	const next = { ...document };
	for (const [operator, fields] of Object.entries(change)) {
		if (!isDocument(fields) || Object.keys(fields).some((key) => key.includes('.'))) return undefined;
		for (const [key, value] of Object.entries(fields)) {
			if (operator === '$set') next[key] = value;
			else if (operator === '$unset') delete next[key];
			else if (operator === '$inc' && typeof value === 'number') next[key] = Number(next[key] ?? 0) + value;
			else return undefined;
		}
	}
	return next;
}

function isOrdered(a: Value | undefined, b: Value): boolean {
	return typeof a === typeof b && (typeof a === 'number' || typeof a === 'string');
}
