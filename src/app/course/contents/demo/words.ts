import type { DemoWords } from '../../../../languages/en/demo.ts';
import { byLanguage } from '../../../../core/locale/languages.ts';

const FILES = import.meta.glob<DemoWords>('../../../../languages/*/demo.ts', { eager: true, import: 'demo' });

export const DEMO_WORDS = byLanguage((language) => FILES[`../../../../languages/${language}/demo.ts`]!);
