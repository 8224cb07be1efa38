import type { WebTexts } from '../../../languages/en/web.ts';
import { byLanguage, folderOf } from '../../../core/locale/languages.ts';

const FILES = import.meta.glob<WebTexts>('../../../languages/*/web.ts', { eager: true, import: 'web' });

export const WEB_TEXTS = byLanguage((language) => FILES[`../../../languages/${folderOf(language, 'web.ts')}/web.ts`]!);
