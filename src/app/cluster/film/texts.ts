import { byLanguage, folderOf } from '../../../core/locale/languages.ts';
import type { FilmTexts } from '../../../languages/en/film.ts';

const FILES = import.meta.glob<FilmTexts>('../../../languages/*/film.ts', { eager: true, import: 'film' });

export const FILM_TEXTS = byLanguage(
	(language) => FILES[`../../../languages/${folderOf(language, 'film.ts')}/film.ts`]!
);
