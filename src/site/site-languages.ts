import type { Lesson } from '../core/lesson/lesson-types.ts';
import { withPageLanguages } from '../core/locale/language-tags.ts';
import { byLanguage, inLanguage, isLanguage, type LanguageTag, type Translated } from '../core/locale/languages.ts';

/** Returns the languages that a site with these lessons offers: those of the page, and any others that a lesson has. */
export const siteLanguages = (lessons: readonly Lesson[]): LanguageTag[] =>
	withPageLanguages(lessons.map(({ language }) => language));

/** Makes a value for each language of the page, and for the other ones among `tags`. */
export const translated = <T>(tags: readonly LanguageTag[], make: (language: LanguageTag) => T): Translated<T> => ({
	...byLanguage(make),
	...Object.fromEntries(tags.filter((tag) => !isLanguage(tag)).map((tag) => [tag, make(tag)]))
});

/** Returns the version of a lesson that readers of `language` get, as the page chooses it. */
export const versionIn = (versions: readonly Lesson[], language: LanguageTag): Lesson | undefined =>
	inLanguage(Object.fromEntries(versions.map((lesson) => [lesson.language, lesson])), language);
