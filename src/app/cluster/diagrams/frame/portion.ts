import { same } from './keep-unchanged.ts';

export interface Portion<Item> {
	/** What to draw now, in the wanted order. Items that have to wait are as they were, or are left out if they're new. */
	items: Map<string, Item>;
	/** How many are new or have changed. */
	changed: number;
	/** Index of the first one that has to wait. */
	next: number | undefined;
}

/**
 * Takes so many items from how they're drawn to how they're wanted. Those that aren't wanted any more are dropped at once.
 * @param from index at which it begins, so that items that keep changing don't hold up those after them
 */
export function nextPortion<Item extends object>(
	drawn: ReadonlyMap<string, Item>,
	wanted: ReadonlyMap<string, Item>,
	most: number,
	from = 0
): Portion<Item> {
	const all = [...wanted];
	const taken = new Set<string>();
	let next: number | undefined;
	for (let i = 0; i < all.length && next === undefined; i++) {
		const at = (from + i) % all.length;
		const [key, item] = all[at]!;
		const before = drawn.get(key);
		if (same(before, item) === before) continue;
		if (taken.size < most) taken.add(key);
		else next = at;
	}
	const items = new Map<string, Item>();
	for (const [key, item] of all) {
		const shown = taken.has(key) ? item : drawn.get(key);
		if (shown) items.set(key, shown);
	}
	return { items, changed: taken.size, next };
}
