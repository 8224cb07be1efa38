import type { CompareTexts } from '../../../../languages/en/compare.ts';
import { byLanguage, folderOf } from '../../../../core/locale/languages.ts';

const FILES = import.meta.glob<CompareTexts>('../../../../languages/*/compare.ts', { eager: true, import: 'compare' });

export const COMPARE_TEXTS = byLanguage(
	(language) => FILES[`../../../../languages/${folderOf(language, 'compare.ts')}/compare.ts`]!
);
