import { byLanguage, folderOf } from '../../../core/locale/languages.ts';
import type { SearchTexts } from '../../../languages/en/search.ts';

const FILES = import.meta.glob<SearchTexts>('../../../languages/*/search.ts', { eager: true, import: 'search' });

export const SEARCH_TEXTS = byLanguage(
	(language) => FILES[`../../../languages/${folderOf(language, 'search.ts')}/search.ts`]!
);
