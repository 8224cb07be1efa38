import type { Language } from '../../core/locale/languages.ts';
import { FRESH_MS } from '../../core/view/lifetime.ts';

/** Says how long ago an event happened, such as "3 minutes ago". Returns undefined while the event is fresh. */
export function ageOf(ms: number, language: Language): string | undefined {
	const seconds = ms / 1000;
	if (ms < FRESH_MS) return undefined;
	const relative = new Intl.RelativeTimeFormat(language, { style: language === 'en' ? 'long' : 'short' });
	// Our Chinese has a space between a number and its unit.
	const format = (value: number, unit: Intl.RelativeTimeFormatUnit): string =>
		relative.format(value, unit).replace(/\d(?=\p{Script=Han})/u, '$& ');
	if (seconds < 60) return format(-Math.floor(seconds / 10) * 10, 'second');
	if (seconds < 3600) return format(-Math.floor(seconds / 60), 'minute');
	return format(-Math.floor(seconds / 3600), 'hour');
}
