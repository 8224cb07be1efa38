import type { Language } from '../../../core/locale/languages.ts';

/** An event counts as current for this many virtual seconds. */
const CURRENT_SECONDS = 10;

/** Says how long ago an event happened, such as "3 minutes ago". Returns undefined while the event is current. */
export function ageOf(ms: number, language: Language): string | undefined {
	const seconds = ms / 1000;
	if (seconds < CURRENT_SECONDS) return undefined;
	const format = new Intl.RelativeTimeFormat(language);
	if (seconds < 60) return format.format(-Math.floor(seconds / 10) * 10, 'second');
	if (seconds < 3600) return format.format(-Math.floor(seconds / 60), 'minute');
	return format.format(-Math.floor(seconds / 3600), 'hour');
}
