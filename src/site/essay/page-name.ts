import { SOURCE_LANGUAGE, type Language } from '../../core/locale/languages.ts';

/** The name of an essay's page. Unlike a lesson, it has one for each language. */
export const essayPageName = (id: string, language: Language): string =>
	`${id}${language === SOURCE_LANGUAGE ? '' : `.${language}`}.html`;
