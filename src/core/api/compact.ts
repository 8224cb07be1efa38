type Loose<T> = { [K in keyof T]: T[K] | undefined };

/** Copies an object without its undefined properties, preserving the key order. Used to imitate Go's `omitempty`. */
export function compact<T extends object>(object: Loose<T>): T {
	const result: Record<string, unknown> = {};
	for (const key in object) if (object[key] !== undefined) result[key] = object[key];
	return result as T;
}

/** Deep-copies a value. Like a JSON round trip, this drops undefined properties. */
export function copyJson<T>(value: T): T {
	if (value === null || typeof value !== 'object') return value;
	if (Array.isArray(value)) return value.map(copyJson) as T;
	// This is a hot path for all API responses, so avoid recursive calls for primitives.
	const result: Record<string, unknown> = {};
	for (const key in value) {
		const item: unknown = value[key];
		if (item !== undefined) result[key] = item !== null && typeof item === 'object' ? copyJson(item) : item;
	}
	return result as T;
}

/** Converts zero to undefined, to imitate Go's `omitempty`. */
export const nonZero = (value: number | undefined): number | undefined => (value ? value : undefined);
export const nonEmpty = (value: string | undefined): string | undefined => (value ? value : undefined);
export const listOrNone = <T>(list: readonly T[] | null | undefined): T[] | undefined =>
	list && list.length > 0 ? [...list] : undefined;
export const mapOrNone = (
	map: Readonly<Record<string, string>> | null | undefined
): Record<string, string> | undefined => (map && Object.keys(map).length > 0 ? sortKeys(map) : undefined);

/** Copies a map with its keys sorted, because Go serialises maps in key order. */
export function sortKeys<T>(map: Readonly<Record<string, T>>): Record<string, T> {
	const result: Record<string, T> = {};
	for (const key of Object.keys(map).sort(compareBytes)) result[key] = map[key]!;
	return result;
}

/** Compares strings by code unit. For ASCII names and IDs, this matches Go's byte order. */
export function compareBytes(a: string, b: string): number {
	return a < b ? -1 : a > b ? 1 : 0;
}
