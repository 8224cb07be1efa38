import type { PracticeTexts } from '../../languages/en/practice.ts';
import { byLanguage, folderOf } from '../../core/locale/languages.ts';

const FILES = import.meta.glob<PracticeTexts>('../../languages/*/practice.ts', { eager: true, import: 'practice' });

export const PRACTICE_TEXTS = byLanguage(
	(language) => FILES[`../../languages/${folderOf(language, 'practice.ts')}/practice.ts`]!
);
