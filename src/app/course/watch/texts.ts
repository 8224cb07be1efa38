import type { WatchTexts } from '../../../languages/en/watch.ts';
import { byLanguage, folderOf } from '../../../core/locale/languages.ts';

const FILES = import.meta.glob<WatchTexts>('../../../languages/*/watch.ts', { eager: true, import: 'watch' });

export const WATCH_TEXTS = byLanguage(
	(language) => FILES[`../../../languages/${folderOf(language, 'watch.ts')}/watch.ts`]!
);
