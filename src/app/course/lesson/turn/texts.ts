import type { TurnTexts } from '../../../../languages/en/turn.ts';
import { byLanguage, folderOf } from '../../../../core/locale/languages.ts';

const FILES = import.meta.glob<TurnTexts>('../../../../languages/*/turn.ts', { eager: true, import: 'turn' });

export const TURN_TEXTS = byLanguage(
	(language) => FILES[`../../../../languages/${folderOf(language, 'turn.ts')}/turn.ts`]!
);
