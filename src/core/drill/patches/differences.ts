import type { KeyPath } from '../../docker/compose/key-path.ts';

function entriesIn(value: unknown): Map<string, unknown> | undefined {
	if (value instanceof Map) return value as Map<string, unknown>;
	if (typeof value !== 'object' || value === null || Array.isArray(value) || 'toJSON' in value) return undefined;
	return new Map(Object.entries(value));
}

/** Returns the paths of the keys whose values differ between two versions of a stack. Lists are compared as a whole. */
export function differences(before: unknown, after: unknown, place: KeyPath = []): KeyPath[] {
	if (Array.isArray(before) && Array.isArray(after)) {
		const isSame = before.length === after.length && before.every((item, i) => !differences(item, after[i])[0]);
		return isSame ? [] : [place];
	}
	const [old, now] = [entriesIn(before ?? {}), entriesIn(after ?? {})];
	if (old && now && old.size + now.size > 0)
		return [...new Set([...old.keys(), ...now.keys()])].flatMap((key) =>
			differences(old.get(key), now.get(key), [...place, key])
		);
	return typeof before === typeof after && JSON.stringify(before) === JSON.stringify(after) ? [] : [place];
}
