export function capitalized(text: string): string {
	return text === '' ? '' : text[0]!.toUpperCase() + text.slice(1);
}

/** Returns a map's entries sorted by key, which is how Docker prints them. */
export function sortedEntries(map: Readonly<Record<string, string>> | null | undefined): [string, string][] {
	return Object.entries(map ?? {}).sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
}

/** Formats labels as 'a=1,b=2', sorted by the whole `key=value` string. */
export function labelsText(labels: Readonly<Record<string, string>> | null | undefined): string {
	const pairs = Object.entries(labels ?? {}).map(([key, value]) => `${key}=${value}`);
	return pairs.sort((a, b) => (a < b ? -1 : a > b ? 1 : 0)).join(',');
}
