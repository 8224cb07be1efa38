import { nearestTag } from './nearest-tag.ts';

/** One row for each language, in the order in which the page offers them. Its texts are in the folder with its tag as name. */
const ROWS = {
	en: { name: 'English', short: 'EN', lessons: 'Lessons' },
	'zh-CN': { name: '简体中文', short: '中文', lessons: '课程' }
};

/** What has to be known of a language before its texts have been loaded. */
export interface About {
	/** What it calls itself, in full and for a small button. */
	name: string;
	short: string;
	/** The title of the chapter for lessons that no course lists. */
	lessons: string;
}

export type Language = keyof typeof ROWS;
export const LANGUAGES = Object.keys(ROWS) as readonly Language[];
export const ABOUT: Readonly<Record<Language, About>> = ROWS;

/** The page always has its texts, and it takes the place of a missing translation. */
export const SOURCE_LANGUAGE: Language = 'en';

export const isLanguage = (value: unknown): value is Language => LANGUAGES.includes(value as Language);

/** The first of these tags that we speak. */
export const preferredLanguage = (wanted: readonly string[]): Language =>
	nearestTag(wanted, LANGUAGES) ?? SOURCE_LANGUAGE;

/** Something in a language, or else in the source language, or else in any. */
export const inLanguage = <T>(all: Readonly<Partial<Record<Language, T>>>, language: Language = SOURCE_LANGUAGE): T =>
	all[language] ?? all[SOURCE_LANGUAGE] ?? Object.values(all)[0]!;

export const byLanguage = <T>(make: (language: Language) => T): Record<Language, T> =>
	Object.fromEntries(LANGUAGES.map((language) => [language, make(language)])) as Record<Language, T>;
