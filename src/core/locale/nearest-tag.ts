/**
 * Returns the offered language tag that best matches the `wanted` list. Falls back to another region, so `zh-TW` can
 * match `zh-CN`.
 */
export function nearestTag<Tag extends string>(wanted: readonly string[], offered: readonly Tag[]): Tag | undefined {
	for (const tag of wanted) {
		const own = tag.toLowerCase();
		const found =
			offered.find((one) => one.toLowerCase() === own) ??
			offered.find((one) => one.split('-')[0] === own.split('-')[0]);
		if (found) return found;
	}
	return undefined;
}
