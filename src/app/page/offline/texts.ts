import type { OfflineTexts } from '../../../languages/en/offline.ts';
import { byLanguage, folderOf } from '../../../core/locale/languages.ts';

const FILES = import.meta.glob<OfflineTexts>('../../../languages/*/offline.ts', { eager: true, import: 'offline' });

export const OFFLINE_TEXTS = byLanguage(
	(language) => FILES[`../../../languages/${folderOf(language, 'offline.ts')}/offline.ts`]!
);
