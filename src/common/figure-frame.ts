import { SOURCE_LANGUAGE, type Language } from '../core/locale/languages.ts';

/**
 * Returns the path of a figure's standalone page. Other sites link to it, so it must not change.
 * @param name an essay figure's ID, or LESSON/ID
 */
export const figureFrame = (name: string, language: Language): string =>
	`embed/figures/${name}${language === SOURCE_LANGUAGE ? '' : `.${language}`}.html`;

/** Name of the generic frame that shows figures which bloggers define themselves. */
export const OTHER_FIGURE = '_own';

/** Path of the script that contains a site's `FigureList`. */
export const FIGURE_LIST = 'embed/figures/_list.js';

/** The titles of a site's figures, by figure name and language. */
export type FigureList = Record<string, Partial<Record<Language, string>>>;
