import type { ShareTexts } from '../../../languages/en/share.ts';
import { byLanguage, folderOf } from '../../../core/locale/languages.ts';

// All languages are bundled here, because at about 1 kB each, they aren't worth separate requests.
const FILES = import.meta.glob<ShareTexts>('../../../languages/*/share.ts', { eager: true, import: 'share' });

export const SHARE_TEXTS = byLanguage(
	(language) => FILES[`../../../languages/${folderOf(language, 'share.ts')}/share.ts`]!
);
