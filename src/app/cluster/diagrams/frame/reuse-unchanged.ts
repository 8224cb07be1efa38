/** Returns `before` if it's deeply equal to `after`, and otherwise `after`. Svelte only renders what isn't identical. */
export function reuseIfEqual<T extends object>(before: T | undefined, after: T): T {
	return before && isEqual(before, after) ? before : after;
}

export function isEqual(a: unknown, b: unknown): boolean {
	if (Object.is(a, b)) return true;
	if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
	const [one, other] = [a as Record<string, unknown>, b as Record<string, unknown>];
	const keys = Object.keys(one);
	return keys.length === Object.keys(other).length && keys.every((key) => isEqual(one[key], other[key]));
}
