import { byLanguage, folderOf } from '../../../core/locale/languages.ts';
import type { WhatIfTexts } from '../../../languages/en/what-if.ts';

const FILES = import.meta.glob<WhatIfTexts>('../../../languages/*/what-if.ts', { eager: true, import: 'whatIf' });

export const WHAT_IF_TEXTS = byLanguage(
	(language) => FILES[`../../../languages/${folderOf(language, 'what-if.ts')}/what-if.ts`]!
);
