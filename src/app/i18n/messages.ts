import { LANGUAGES, type Language } from '../../core/lesson/lesson-types.ts';
import { retried } from '../retried.ts';
import { en, type Messages } from './en.ts';

/** English comes with the page; `loadMessages` adds the others. */
export const MESSAGES: Record<Language, Messages> = { en, 'zh-CN': en };

/** Loads everything the page says in a language, unless it's there already. */
export async function loadMessages(language: Language): Promise<void> {
	if (language === 'zh-CN') await retried(() => import('./chinese.ts'));
}

/** The first of the browser's languages that the page speaks. */
export function preferredLanguage(wanted: readonly string[]): Language {
	for (const tag of wanted) {
		const exact = LANGUAGES.find((language) => language.toLowerCase() === tag.toLowerCase());
		if (exact) return exact;
		if (/^zh\b/i.test(tag)) return 'zh-CN';
		if (/^en\b/i.test(tag)) return 'en';
	}
	return 'en';
}
