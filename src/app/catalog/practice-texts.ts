import type { PracticeTexts } from '../../languages/en/practice.ts';
import { byLanguage } from '../../core/locale/languages.ts';

const FILES = import.meta.glob<PracticeTexts>('../../languages/*/practice.ts', { eager: true, import: 'practice' });

export const PRACTICE_TEXTS = byLanguage((language) => FILES[`../../languages/${language}/practice.ts`]!);
