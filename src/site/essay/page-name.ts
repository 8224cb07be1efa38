import { SOURCE_LANGUAGE, type LanguageTag } from '../../core/locale/languages.ts';

/** Returns the file name of an essay's page. Unlike lessons, essays have one page per language. */
export const essayPageName = (id: string, language: LanguageTag): string =>
	`${id}${language === SOURCE_LANGUAGE ? '' : `.${language}`}.html`;
