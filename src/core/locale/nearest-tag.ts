/** The first of the wanted tags that's on offer. `zh-TW` gets `zh-CN`, unless it's on offer itself. */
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
