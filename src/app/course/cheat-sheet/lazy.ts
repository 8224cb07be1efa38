import type { SheetTexts } from '../../../languages/en/cheat-sheet.ts';
import { byLanguage, folderOf } from '../../../core/locale/languages.ts';
import { loadCheatSheet } from '../../catalog/site-index.ts';
import { Lazy } from '../../ui/loading/lazy.svelte.ts';

/** Lazily loads the cheat sheet and its UI texts for each language. */
export const SHEETS = byLanguage(
	(language) =>
		new Lazy(async () => {
			const [sheet, { cheatSheet }] = await Promise.all([
				loadCheatSheet(language),
				import(`../../../languages/${folderOf(language, 'cheat-sheet.ts')}/cheat-sheet.ts`) as Promise<{
					cheatSheet: SheetTexts;
				}>
			]);
			return { sheet, words: cheatSheet };
		})
);
