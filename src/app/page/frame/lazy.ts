import type { KeysTexts } from '../../../languages/en/keys.ts';
import { byLanguage, folderOf } from '../../../core/locale/languages.ts';
import { CLUSTER_VIEWS } from '../../cluster/views/lazy.ts';
import { COURSE_TITLES } from '../../catalog/site-index.ts';
import { lazyModulesFor } from '../../course/lesson/blocks.ts';
import { INCIDENT } from '../../course/lesson/lazy.ts';
import { WATCH } from '../../course/watch/lazy.ts';
import { Lazy } from '../../ui/loading/lazy.svelte.ts';
import type { LazyViews } from '../../state/app-context.ts';

/** The home page, the table of contents and the articles' pages. */
export const COURSE_PAGES = new Lazy(() => import('../contents/course-pages.ts'));
export const CLASS_PAGES = new Lazy(() => import('../../class/ClassPages.svelte'));
export const CHEAT_SHEET = new Lazy(() => import('../../course/cheat-sheet/CheatSheet.svelte'));
export const ERROR_EXAMPLE = new Lazy(() => import('../../errors/Example.svelte'));
export const DRILL_PAGE = new Lazy(() => import('../../tools/drill/DrillPage.svelte'));
export const SANDBOX_START = new Lazy(() => import('../../tools/sandbox/Choose.svelte'));
/** The contents of the top bar's menus. */
export const MENUS = new Lazy(() => import('./menus.ts'));
export const OUTPUT_DIALOG = new Lazy(() => import('./OutputDialog.svelte'));
export const KEYS_PANEL = new Lazy(() => import('./KeysPanel.svelte'));
export const KEYS_TEXTS = byLanguage(
	(language) =>
		new Lazy(
			() => import(`../../../languages/${folderOf(language, 'keys.ts')}/keys.ts`) as Promise<{ keys: KeysTexts }>
		)
);

export const VIEWS: LazyViews = {
	addMachine: new Lazy(() => import('../../tools/sandbox/AddMachine.svelte')),
	classwork: new Lazy(() => import('../../class/learner/classwork.ts')),
	watch: WATCH,
	drill: new Lazy(() => import('../../tools/drill/drill-state.svelte.ts')),
	ofPage(page) {
		// An embed passes through these routes on its way to a sandbox, but never shows them.
		if ((page === 'home' || page === 'start') && document.documentElement.hasAttribute('data-embed')) return [];
		if (page === 'home' || page === 'contents' || page === 'article') return [COURSE_PAGES, COURSE_TITLES];
		if (page === 'class') return [CLASS_PAGES, COURSE_TITLES];
		if (page === 'cheat-sheet') return [CHEAT_SHEET];
		if (page === 'drill') return [DRILL_PAGE];
		if (page === 'shared') return [];
		return [page === 'start' ? SANDBOX_START : CLUSTER_VIEWS];
	},
	ofLesson: ({ steps, incident, language }, index) =>
		incident ? [INCIDENT, ...lazyModulesFor(steps, language)] : lazyModulesFor([steps[index]!], language)
};
