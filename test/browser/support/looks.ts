import { IS_FULL } from '../../support/tiers.ts';

/**
 * Returns the widths to test for a theme and a locale: all of them in a full run, and otherwise every second one. The halves
 * alternate, so that each width is still tested in both themes and both languages.
 */
export function widthsFor(widths: readonly number[], theme: 'light' | 'dark', locale = 'en-US'): number[] {
	const turn = Number(theme === 'dark') + Number(locale !== 'en-US');
	return widths.filter((_, i) => IS_FULL || (i + turn) % 2 === 0);
}
