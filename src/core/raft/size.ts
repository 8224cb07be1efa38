import type { Entry } from './message.ts';

/** Caches the size of each entry. This is safe because entries are immutable. */
const sizes = new WeakMap<Entry, number>();

/** Returns the length of an entry's data as JSON. Strings are counted without quotes, and empty entries have size 0. */
export function sizeOfEntry(entry: Entry): number {
	const known = sizes.get(entry);
	if (known !== undefined) return known;
	const { data } = entry;
	const size = data == null ? 0 : typeof data === 'string' ? data.length : JSON.stringify(data).length;
	sizes.set(entry, size);
	return size;
}
