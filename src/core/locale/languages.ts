import { nearestTag } from './nearest-tag.ts';

/** The languages of the page's own words, in menu order. Each tag has a folder of texts in src/languages. */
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
	/** For a partial language, the files in its folder, such as `page.ts`. The English ones stand in for the others. */
	files?: readonly string[];
}

/** A language of the page's own words. */
export type Language = keyof typeof ROWS;
/** A language of a lesson: any BCP 47 tag, as `languageTag` spells it. `pageLanguageOf` finds the page's words for it. */
export type LanguageTag = string;
/** A value for each language of the page, and for any languages that only lessons have. Read it with `inLanguage`. */
export type Translated<T> = Record<Language, T> & Record<LanguageTag, T>;

export const LANGUAGES = Object.keys(ROWS) as readonly Language[];
export const LANGUAGE_INFO: Readonly<Record<Language, LanguageInfo>> = ROWS;
/** The languages that have all of the page's texts, and the whole course. */
export const COMPLETE_LANGUAGES = /* @__PURE__ */ LANGUAGES.filter((language) => !LANGUAGE_INFO[language].files);

/** The fallback language for missing translations. Its page texts are always loaded. */
export const SOURCE_LANGUAGE: Language = 'en';

export const isLanguage = (value: unknown): value is Language => LANGUAGES.includes(value as Language);

/** Returns the best supported language for a list of preferred tags, or the source language if none matches. */
export const preferredLanguage = (wanted: readonly string[]): Language =>
	nearestTag(wanted, LANGUAGES) ?? SOURCE_LANGUAGE;

/** Returns the language of the page's own words around a lesson, such as English for a German one. */
export const pageLanguageOf = (tag: LanguageTag): Language => preferredLanguage([tag]);

/** Returns the folder in src/languages that has a file for `language`: its own, or else the English one. */
export const folderOf = (language: Language, file: string): Language =>
	LANGUAGE_INFO[language].files?.includes(file) === false ? SOURCE_LANGUAGE : language;

/** Returns the value for `language`. Falls back to another region, to the source language, and then to any language. */
export const inLanguage = <T>(
	all: Readonly<Partial<Record<LanguageTag, T>>>,
	language: LanguageTag = SOURCE_LANGUAGE
): T => all[nearestTag([language, SOURCE_LANGUAGE], Object.keys(all)) ?? ''] ?? Object.values(all)[0]!;

export const byLanguage = <T>(make: (language: Language) => T): Record<Language, T> =>
	Object.fromEntries(LANGUAGES.map((language) => [language, make(language)])) as Record<Language, T>;
