import { SOURCE_LANGUAGE, type Language } from '../../../core/locale/languages.ts';

/** The page of errors, relative to the site. */
export const errorsPage = (language: Language): string =>
	`errors${language === SOURCE_LANGUAGE ? '' : `.${language}`}.html`;

/** The file with a language's `ErrorData`. */
export const errorsFile = (language: Language): string => `errors.${language}.json`;

/** In `#/session/…`, this and an entry's ID stand in place of a recording. */
export const EXAMPLE_LINK = 'error/';
