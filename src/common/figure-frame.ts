import { SOURCE_LANGUAGE, type Language } from '../core/locale/languages.ts';

/**
 * The file of a site that has one figure and nothing else. Other sites link to it, so it never moves.
 * @param name the ID of one of the essay's figures, or LESSON/ID
 */
export const figureFrame = (name: string, language: Language): string =>
	`embed/figures/${name}${language === SOURCE_LANGUAGE ? '' : `.${language}`}.html`;

/** Names the frame for figures that the site doesn't have: those that bloggers write themselves. */
export const OTHER_FIGURE = '_own';

/** The script that has a site's `FigureList`. */
export const FIGURE_LIST = 'embed/figures/_list.js';

/** The titles of a site's frames, by the figure's name. */
export type FigureList = Record<string, Partial<Record<Language, string>>>;
