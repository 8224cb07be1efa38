import { folderOf, type Language } from '../../../core/locale/languages.ts';
import type { PictureTexts } from '../../../languages/en/picture.ts';

const TEXTS = import.meta.glob<PictureTexts>('../../../languages/*/picture.ts', { eager: true, import: 'picture' });

export const pictureTexts = (language: Language): PictureTexts =>
	TEXTS[`../../../languages/${folderOf(language, 'picture.ts')}/picture.ts`]!;
