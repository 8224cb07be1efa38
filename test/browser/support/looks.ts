import { IS_FULL } from '../../tiers.ts';

/**
 * The widths at which to check a page in one theme. A full run takes all. Otherwise, the themes take turns, and swap for the
 * other language, so each width is still seen in both themes and both languages.
 */
export function widthsFor(widths: readonly number[], theme: 'light' | 'dark', locale = 'en-US'): number[] {
	const turn = Number(theme === 'dark') + Number(locale !== 'en-US');
	return widths.filter((_, i) => IS_FULL || (i + turn) % 2 === 0);
}
