/** Looks up an untrusted key in a table, ignoring inherited properties such as 'toString'. */
export function entryOf<T>(table: Readonly<Record<string, T>>, word: string): T | undefined {
	return Object.hasOwn(table, word) ? table[word] : undefined;
}
