import type { ClassTexts } from '../../languages/en/class.ts';
import type { Language } from '../../core/locale/languages.ts';

const DAY_MS = 86_400_000;
/** Cache of date formatters, because creating a formatter takes longer than rendering a table row. */
const formats = new Map<string, Intl.DateTimeFormat>();

/** Formats a recent time as "today 10:52", "yesterday" or "Monday", and any other time as a date. */
export function timeText(time: number, language: Language, t: Pick<ClassTexts, 'today' | 'yesterday'>): string {
	const write = (options: Intl.DateTimeFormatOptions): string => {
		const key = JSON.stringify([language, options]);
		if (!formats.has(key)) formats.set(key, new Intl.DateTimeFormat(language, options));
		return formats.get(key)!.format(time);
	};
	const midnight = new Date().setHours(0, 0, 0, 0);
	if (time >= midnight + DAY_MS) return write({ dateStyle: 'medium' });
	if (time >= midnight) return `${t.today} ${write({ hour: '2-digit', minute: '2-digit', hourCycle: 'h23' })}`;
	if (time >= midnight - DAY_MS) return t.yesterday;
	return time >= midnight - 6 * DAY_MS ? write({ weekday: 'long' }) : write({ dateStyle: 'medium' });
}

/** Formats a due date. Includes the time zone, because the teacher's zone may differ from the learner's. */
export const dueText = (time: number, language: Language): string =>
	new Intl.DateTimeFormat(language, {
		weekday: 'short',
		year: 'numeric',
		month: 'short',
		day: 'numeric',
		hour: '2-digit',
		minute: '2-digit',
		hourCycle: 'h23',
		timeZoneName: 'short'
	}).format(time);
