import type { PanelTexts } from '../../../languages/en/panel.ts';
import { byLanguage, folderOf } from '../../../core/locale/languages.ts';

const FILES = import.meta.glob<PanelTexts>('../../../languages/*/panel.ts', { eager: true, import: 'panel' });

export const PANEL_TEXTS = byLanguage(
	(language) => FILES[`../../../languages/${folderOf(language, 'panel.ts')}/panel.ts`]!
);
