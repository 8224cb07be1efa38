/**
 * For a wall or a beamer: `?deck` in the address makes everything larger, by how much the width says; `?deck=150` says it
 * itself, in per cent, 125 to 175.
 * @param usual where the address does not ask for it
 */
export function deckScale(search: string, width: number, usual = 1): number {
	const wanted = new URLSearchParams(search).get('deck');
	// A phone must be as wide as the page needs it.
	if (wanted === null) return Math.max(1, Math.min(usual, width / 320));
	const percent = /^\d{2,3}$/.test(wanted) ? Number(wanted) : width >= 3840 ? 175 : width >= 2560 ? 150 : 125;
	return Math.min(175, Math.max(125, percent)) / 100;
}

/** Whether the address asks for it: then others look at this screen, too. */
export const isDeck = (search: string): boolean => new URLSearchParams(search).has('deck');

/** The query of an address that asks for it, or doesn't. Other words in it stay as they are. */
export function withDeck(search: string, on: boolean): string {
	const others = search
		.slice(1)
		.split('&')
		.filter((word) => word !== '' && !/^deck(=|$)/.test(word));
	const words = on ? [...others, 'deck'] : others;
	return words.length > 0 ? `?${words.join('&')}` : '';
}
