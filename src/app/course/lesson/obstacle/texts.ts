import type { ObstacleTexts } from '../../../../languages/en/obstacle.ts';
import { byLanguage, folderOf } from '../../../../core/locale/languages.ts';
import { Lazy } from '../../../ui/loading/lazy.svelte.ts';

export const OBSTACLE_TEXTS = byLanguage(
	(language) =>
		new Lazy(
			() =>
				import(`../../../../languages/${folderOf(language, 'obstacle.ts')}/obstacle.ts`) as Promise<{
					obstacle: ObstacleTexts;
				}>
		)
);
