/** Returns all strings in plain data, however deeply they're nested. Keys are left out. */
export const stringsIn = (data: unknown): string[] =>
	typeof data === 'string' ? [data] : typeof data === 'object' && data ? Object.values(data).flatMap(stringsIn) : [];
