import type { HangTexts } from '../../../../languages/en/hang.ts';
import { byLanguage, folderOf } from '../../../../core/locale/languages.ts';

const FILES = import.meta.glob<HangTexts>('../../../../languages/*/hang.ts', { eager: true, import: 'hang' });

export const HANG_TEXTS = byLanguage(
	(language) => FILES[`../../../../languages/${folderOf(language, 'hang.ts')}/hang.ts`]!
);
