/** The language of the text around an element. This script doesn't know which ones we speak, so it doesn't grow with them. */
export const languageAt = (element: Element): string =>
	element.closest('[lang]')?.getAttribute('lang') || navigator.language;

/**
 * Whether the page is light or dark where an element stands. Many pages are always light, whatever the system's theme is, so
 * the colour behind it decides.
 */
export function themeAt(element: Element): 'light' | 'dark' {
	for (let at: Element | null = element.parentElement; at; at = at.parentElement) {
		const [red = 0, green = 0, blue = 0, alpha = 1] = rgbOf(getComputedStyle(at).backgroundColor);
		if (alpha > 0.5) return 0.3 * red + 0.59 * green + 0.11 * blue < 128 ? 'dark' : 'light';
	}
	// Without a colour of its own, a page is white unless it says that it can be dark.
	const isDark =
		getComputedStyle(document.documentElement).colorScheme.includes('dark') &&
		matchMedia('(prefers-color-scheme:dark)').matches;
	return isDark ? 'dark' : 'light';
}

/** Reads 'rgb(1, 2, 3)' and 'rgba(1, 2, 3, 0.5)', which is how browsers give almost all colours. */
const rgbOf = (color: string): number[] =>
	color.startsWith('rgb') ? color.match(/[\d.]+/g)!.map(Number) : [0, 0, 0, 0];
