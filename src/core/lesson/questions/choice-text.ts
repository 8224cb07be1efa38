/** Splits a choice of a prediction or a quiz: `[x] The answer => why`. */
export function splitChoice(text: string): { right: boolean; say: string; because: string } {
	const right = text.startsWith('[x]');
	const rest = right ? text.slice('[x]'.length).trimStart() : text;
	const arrow = rest.indexOf('=>');
	if (arrow < 0) return { right, say: rest, because: '' };
	return { right, say: rest.slice(0, arrow).trimEnd(), because: rest.slice(arrow + '=>'.length).trimStart() };
}
