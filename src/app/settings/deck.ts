/**
 * Returns the UI's scale factor. For projectors, `?deck` in the URL chooses a larger scale based on the window's width,
 * and `?deck=150` sets it in percent (125 to 175).
 * @param usual the scale to use without `?deck`
 */
export function deckScale(search: string, width: number, usual = 1): number {
	const wanted = new URLSearchParams(search).get('deck');
	// Limit the scale, so that the scaled page is still at least 320 pixels wide on a phone.
	if (wanted === null) return Math.max(1, Math.min(usual, width / 320));
	const percent = /^\d{2,3}$/.test(wanted) ? Number(wanted) : width >= 3840 ? 175 : width >= 2560 ? 150 : 125;
	return Math.min(175, Math.max(125, percent)) / 100;
}

/** How much more than the rest of the page a presented terminal grows. At 125%, that makes its type 20 px. */
export const PRESENTED_TERMINAL = 1.28;

/** Returns the UI's scale factor in the projector's window, where a higher resolution mustn't make anything smaller. */
export function projectorScale(width: number, height: number): number {
	const eighths = Math.floor(10 * Math.min(width / 1024, height / 720));
	return Math.max(width < 900 ? 1 : 1.25, eighths / 8);
}

/** Returns true if the query string turns on presentation mode. */
export const isDeck = (search: string): boolean => new URLSearchParams(search).has('deck');

/** Returns the query string with `deck` added or removed. Other parameters are unchanged. */
export function withDeck(search: string, on: boolean): string {
	const others = search
		.slice(1)
		.split('&')
		.filter((word) => word !== '' && !/^deck(=|$)/.test(word));
	const words = on ? [...others, 'deck'] : others;
	return words.length > 0 ? `?${words.join('&')}` : '';
}
