import type { EmbedTexts } from '../../languages/en/embed.ts';
import { byLanguage, folderOf } from '../../core/locale/languages.ts';

const FILES = import.meta.glob<EmbedTexts>('../../languages/*/embed.ts', { eager: true, import: 'embed' });

export const EMBED_TEXTS = byLanguage(
	(language) => FILES[`../../languages/${folderOf(language, 'embed.ts')}/embed.ts`]!
);
