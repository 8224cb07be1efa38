import { byLanguage, folderOf } from '../../../core/locale/languages.ts';
import type { PuzzleTexts } from '../../../languages/en/puzzle.ts';

const FILES = import.meta.glob<PuzzleTexts>('../../../languages/*/puzzle.ts', { eager: true, import: 'puzzle' });

export const PUZZLE_TEXTS = byLanguage(
	(language) => FILES[`../../../languages/${folderOf(language, 'puzzle.ts')}/puzzle.ts`]!
);
