const MAX_ENTRIES = 500;
const MAX_KEY_LENGTH = 1000;

/** Wraps a pure function with a bounded cache. Callers share the results, and must not mutate them. */
export function memoized<Key extends string | number, Value>(compute: (key: Key) => Value): (key: Key) => Value {
	const cache = new Map<Key, Value>();
	// Check the most recent key first, because comparing strings is much cheaper than hashing them.
	let lastKey: Key | undefined;
	let lastValue: Value;
	return (key) => {
		if (key === lastKey) return lastValue;
		if (typeof key === 'string' && key.length > MAX_KEY_LENGTH) return compute(key);
		let value = cache.get(key);
		if (value === undefined) {
			if (cache.size >= MAX_ENTRIES) cache.clear();
			cache.set(key, (value = compute(key)));
		}
		lastKey = key;
		return (lastValue = value);
	};
}
