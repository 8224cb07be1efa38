import type { OfflineTexts } from '../../../languages/en/offline.ts';
import { byLanguage } from '../../../core/locale/languages.ts';

const FILES = import.meta.glob<OfflineTexts>('../../../languages/*/offline.ts', { eager: true, import: 'offline' });

export const OFFLINE_TEXTS = byLanguage((language) => FILES[`../../../languages/${language}/offline.ts`]!);
