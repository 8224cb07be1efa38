import type { FigureTexts } from '../../../languages/en/figure.ts';
import { byLanguage } from '../../../core/locale/languages.ts';
import { Lazy } from '../../ui/loading/lazy.svelte.ts';

export const FIGURE_WORDS = byLanguage(
	(language) =>
		new Lazy(async () => ((await import(`../../../languages/${language}/figure.ts`)) as { figure: FigureTexts }).figure)
);
/** The diagrams and the way to the worker. A still needs neither. */
export const LIVE = new Lazy(() => import('./live.ts'));
/** Links, files and embed codes. */
export const SHARING = new Lazy(() => import('./sharing.ts'));
