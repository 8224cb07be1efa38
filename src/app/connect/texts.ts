import type { ConnectTexts } from '../../languages/en/connect.ts';
import { folderOf, type Language } from '../../core/locale/languages.ts';

const TEXTS = import.meta.glob<ConnectTexts>('../../languages/*/connect.ts', { eager: true, import: 'connect' });

export const textsIn = (language: Language): ConnectTexts =>
	TEXTS[`../../languages/${folderOf(language, 'connect.ts')}/connect.ts`]!;
