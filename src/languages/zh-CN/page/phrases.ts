export const list = (parts: readonly string[]): string =>
	parts.length < 2 ? parts.join('') : `${parts.slice(0, -1).join('、')} 和 ${parts.at(-1)}`;
