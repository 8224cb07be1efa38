import { emptyMap, isMap, type Yaml } from '../../compose/yaml/read.ts';
import { mapOf } from './long-forms.ts';
import { shapeAt, type ReadContext, type Shape } from './shape.ts';

/** Recursively expands a validated value to the long syntax. @throws CliError */
export function inLongForm(shape: Shape, value: Yaml, place: ReadContext): Yaml {
	const long = shape.read ? shape.read(value, place) : value;
	const below = (key: string): ReadContext => ({ ...place, path: [...place.path, key] });
	if (Array.isArray(long)) {
		const items = long.map((item, i) => inLongForm(shape.items ?? {}, item, below(`[${i}]`)));
		return deduplicate(shape, items);
	}
	if (!isMap(long)) return long;
	const result = emptyMap();
	for (const [key, item] of Object.entries(long)) result[key] = inLongForm(shapeAt(shape, key) ?? {}, item, below(key));
	return result;
}

/**
 * Merges a later file's value into an earlier one. Both must be in long syntax. `docker stack` has different rules
 * (compose/merge.ts). Source: compose-go override.
 */
export function merged(shape: Shape, before: Yaml | undefined, after: Yaml): Yaml {
	if (before === undefined || shape.isReplaced?.(before, after)) return after;
	if (after === null && isMap(before)) return before;
	if (Array.isArray(before) && Array.isArray(after)) return deduplicate(shape, [...before, ...after]);
	if (!isMap(before) || !isMap(after)) return after;
	const result = mapOf(before);
	for (const [key, item] of Object.entries(after)) result[key] = merged(shapeAt(shape, key) ?? {}, before[key], item);
	return result;
}

function deduplicate({ keyOf }: Shape, items: Yaml[]): Yaml[] {
	return keyOf ? [...new Map(items.map((item) => [keyOf(item), item])).values()] : items;
}

/** Returns a copy of `value` without the entry at the given key path. */
export function without(value: Yaml, [key, ...rest]: readonly string[]): Yaml {
	if (!isMap(value) || key === undefined || !(key in value)) return value;
	const result = mapOf(value);
	if (rest.length === 0) delete result[key];
	else result[key] = without(value[key]!, rest);
	return result;
}
