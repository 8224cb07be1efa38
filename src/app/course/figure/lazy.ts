import type { FigureTexts } from '../../../languages/en/figure.ts';
import { byLanguage, folderOf } from '../../../core/locale/languages.ts';
import { Lazy } from '../../ui/loading/lazy.svelte.ts';

export const FIGURE_TEXTS = byLanguage(
	(language) =>
		new Lazy(
			async () =>
				((await import(`../../../languages/${folderOf(language, 'figure.ts')}/figure.ts`)) as { figure: FigureTexts })
					.figure
		)
);
/** Lazy module with the diagrams and the worker client. Prerendered figures don't need it until they play. */
export const LIVE = new Lazy(() => import('./live.ts'));
/** Lazy module for sandbox links, image export and embed codes. */
export const SHARING = new Lazy(() => import('./sharing.ts'));
/** Lazy module with the dialog that saves a figure as a picture. */
export const PICTURE = new Lazy(() => import('./save-figure.ts'));
