import type { DemoTexts } from '../../../../languages/en/demo.ts';
import { byLanguage, folderOf } from '../../../../core/locale/languages.ts';

const FILES = import.meta.glob<DemoTexts>('../../../../languages/*/demo.ts', { eager: true, import: 'demo' });

export const DEMO_TEXTS = byLanguage(
	(language) => FILES[`../../../../languages/${folderOf(language, 'demo.ts')}/demo.ts`]!
);
