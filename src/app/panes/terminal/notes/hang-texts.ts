import type { HangTexts } from '../../../../languages/en/hang.ts';
import { byLanguage } from '../../../../core/locale/languages.ts';

const FILES = import.meta.glob<HangTexts>('../../../../languages/*/hang.ts', { eager: true, import: 'hang' });

export const HANG_TEXTS = byLanguage((language) => FILES[`../../../../languages/${language}/hang.ts`]!);
