/**
 * Returns the language tag in effect at an element. The tag isn't checked against our languages, to keep that list out
 * of embed.js.
 */
export const languageAt = (element: Element): string =>
	element.closest('[lang]')?.getAttribute('lang') || navigator.language;

/**
 * Detects the theme from the background colour behind an element. The system preference isn't enough, because many
 * pages ignore it.
 */
export function themeAt(element: Element): 'light' | 'dark' {
	for (let at: Element | null = element.parentElement; at; at = at.parentElement) {
		// Computed colours are almost always rgb(), rgba() or oklch(). In oklch(), the first number is the lightness.
		const color = getComputedStyle(at).backgroundColor;
		const [first = 0, green = 0, blue = 0, alpha = 1] = color.match(/[\d.]+/g)?.map(Number) ?? [];
		const lightness = color.startsWith('ok') ? first : (0.3 * first + 0.59 * green + 0.11 * blue) / 256;
		if (alpha > 0.5 && /^(?:rgb|ok)/.test(color)) return lightness < 0.5 ? 'dark' : 'light';
	}
	// A page without a background colour is white, unless its `color-scheme` allows dark.
	const { colorScheme } = getComputedStyle(document.documentElement);
	const isDark =
		/dark/.test(colorScheme) && (!/light/.test(colorScheme) || matchMedia('(prefers-color-scheme:dark)').matches);
	return isDark ? 'dark' : 'light';
}
