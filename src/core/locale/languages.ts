import { nearestTag } from './nearest-tag.ts';

/** The supported languages, in menu order. Each tag has a folder of texts in src/languages. */
const ROWS = {
	en: { name: 'English', short: 'EN', lessons: 'Lessons' },
	'zh-CN': { name: '简体中文', short: '中文', lessons: '课程' }
};

/** Information about a language that's needed before its texts are loaded. */
export interface LanguageInfo {
	/** The language's native name. `short` is an abbreviation for small buttons. */
	name: string;
	short: string;
	/** Title of the default chapter, for lessons that aren't listed in a course. */
	lessons: string;
}

export type Language = keyof typeof ROWS;
export const LANGUAGES = Object.keys(ROWS) as readonly Language[];
export const LANGUAGE_INFO: Readonly<Record<Language, LanguageInfo>> = ROWS;

/** The fallback language for missing translations. Its page texts are always loaded. */
export const SOURCE_LANGUAGE: Language = 'en';

export const isLanguage = (value: unknown): value is Language => LANGUAGES.includes(value as Language);

/** Returns the best supported language for a list of preferred tags, or the source language if none matches. */
export const preferredLanguage = (wanted: readonly string[]): Language =>
	nearestTag(wanted, LANGUAGES) ?? SOURCE_LANGUAGE;

/** Returns the value for `language`. Falls back to the source language, and then to any language. */
export const inLanguage = <T>(all: Readonly<Partial<Record<Language, T>>>, language: Language = SOURCE_LANGUAGE): T =>
	all[language] ?? all[SOURCE_LANGUAGE] ?? Object.values(all)[0]!;

export const byLanguage = <T>(make: (language: Language) => T): Record<Language, T> =>
	Object.fromEntries(LANGUAGES.map((language) => [language, make(language)])) as Record<Language, T>;
