import type { WatchTexts } from '../../../languages/en/watch.ts';
import { byLanguage } from '../../../core/locale/languages.ts';

const FILES = import.meta.glob<WatchTexts>('../../../languages/*/watch.ts', { eager: true, import: 'watch' });

export const WATCH_TEXTS = byLanguage((language) => FILES[`../../../languages/${language}/watch.ts`]!);
