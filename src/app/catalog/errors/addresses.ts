import { SOURCE_LANGUAGE, type Language } from '../../../core/locale/languages.ts';

/** Returns the URL of the error reference page, relative to the site root. */
export const errorsPage = (language: Language): string =>
	`errors${language === SOURCE_LANGUAGE ? '' : `.${language}`}.html`;

/** Returns the name of the JSON file that holds a language's `ErrorData`. */
export const errorsFile = (language: Language): string => `errors.${language}.json`;

/** URL prefix for an error's runnable example, as in `#/session/error/ID`. */
export const EXAMPLE_LINK = 'error/';
