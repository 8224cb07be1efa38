import { isEqual } from './reuse-unchanged.ts';

export interface Batch<Item> {
	/**
	 * The items to render now, in their final order. Deferred items keep their old value, or are omitted if they're new.
	 */
	items: Map<string, Item>;
	/** Number of items that this batch adds or changes. */
	changed: number;
	/** Index of the first deferred item, or undefined if all items are up to date. */
	next: number | undefined;
}

/**
 * Applies up to `limit` of the additions and changes that turn `drawn` into `wanted`. Removals are always applied at
 * once.
 * @param from the index to resume at, so that frequently changing items don't starve later items
 */
export function nextBatch<Item extends object>(
	drawn: ReadonlyMap<string, Item>,
	wanted: ReadonlyMap<string, Item>,
	limit: number,
	from = 0,
	isSame: (a: Item, b: Item) => boolean = isEqual
): Batch<Item> {
	const all = [...wanted];
	const taken = new Set<string>();
	let next: number | undefined;
	for (let i = 0; i < all.length && next === undefined; i++) {
		const at = (from + i) % all.length;
		const [key, item] = all[at]!;
		const before = drawn.get(key);
		if (before && isSame(before, item)) continue;
		if (taken.size < limit) taken.add(key);
		else next = at;
	}
	const items = new Map<string, Item>();
	for (const [key, item] of all) {
		const shown = taken.has(key) ? item : drawn.get(key);
		if (shown) items.set(key, shown);
	}
	return { items, changed: taken.size, next };
}
