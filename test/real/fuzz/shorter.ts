/**
 * Minimizes a failing list by removing chunks, largest first (Zeller's delta debugging).
 * @param fails whether the remaining items still cause the failure
 * @param kept the number of trailing items that must not be removed
 */
export function shortestThat<T>(items: readonly T[], fails: (tried: readonly T[]) => boolean, kept = 0): readonly T[] {
	let left = [...items];
	for (let size = Math.ceil(left.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
		for (let at = 0; at + size <= left.length - kept;) {
			const tried = [...left.slice(0, at), ...left.slice(at + size)];
			if (fails(tried)) left = tried;
			else at += size;
		}
	}
	return left;
}
