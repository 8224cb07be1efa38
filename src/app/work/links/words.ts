import type { ShareWords } from '../../../languages/en/share.ts';
import { byLanguage } from '../../../core/locale/languages.ts';

// All languages come with the code for links: each has about 1 kB, which isn't worth a request of its own.
const FILES = import.meta.glob<ShareWords>('../../../languages/*/share.ts', { eager: true, import: 'share' });

export const SHARE_WORDS = byLanguage((language) => FILES[`../../../languages/${language}/share.ts`]!);
