import { byLanguage, folderOf } from '../../../core/locale/languages.ts';
import type { CleaningTexts } from '../../../languages/en/cleaning.ts';

// All languages are bundled here, because at under 1 kB each, they aren't worth separate requests.
const FILES = import.meta.glob<CleaningTexts>('../../../languages/*/cleaning.ts', { eager: true, import: 'cleaning' });

export const CLEANING_TEXTS = byLanguage(
	(language) => FILES[`../../../languages/${folderOf(language, 'cleaning.ts')}/cleaning.ts`]!
);
