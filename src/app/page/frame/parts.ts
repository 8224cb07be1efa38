import type { KeysTexts } from '../../../languages/en/keys.ts';
import { byLanguage } from '../../../core/locale/languages.ts';
import { CLUSTER_VIEWS } from '../../cluster/views/parts.ts';
import { COURSE_TITLES } from '../../course/catalog/site-index.ts';
import { partsFor } from '../../course/lesson/blocks.ts';
import { INCIDENT } from '../../course/lesson/parts.ts';
import { Late } from '../../ui/loading/late.svelte.ts';
import type { Views } from '../state/common.ts';

/** The home page and the table of contents. */
export const COURSE_PAGES = new Late(() => import('../../course/contents/course-pages.ts'));
export const CLASS_PAGES = new Late(() => import('../../class/ClassPages.svelte'));
export const CHEAT_SHEET = new Late(() => import('../../course/cheat-sheet/CheatSheet.svelte'));
export const ERROR_EXAMPLE = new Late(() => import('../../errors/Example.svelte'));
export const DRILL_PAGE = new Late(() => import('../../tools/drill/DrillPage.svelte'));
export const SANDBOX_START = new Late(() => import('../../tools/sandbox/Choose.svelte'));
/** The contents of the top bar's menus. */
export const MENUS = new Late(() => import('./menus.ts'));
export const KEYS_PANEL = new Late(() => import('./KeysPanel.svelte'));
export const KEYS_WORDS = byLanguage(
	(language) => new Late(() => import(`../../../languages/${language}/keys.ts`) as Promise<{ keys: KeysTexts }>)
);

export const VIEWS: Views = {
	classwork: new Late(() => import('../../class/classwork.ts')),
	ofPage(page) {
		if (page === 'home' || page === 'contents') return [COURSE_PAGES, COURSE_TITLES];
		if (page === 'class') return [CLASS_PAGES, COURSE_TITLES];
		if (page === 'cheat-sheet') return [CHEAT_SHEET];
		if (page === 'drill') return [DRILL_PAGE];
		if (page === 'shared') return [];
		return [page === 'start' ? SANDBOX_START : CLUSTER_VIEWS];
	},
	ofLesson: ({ steps, incident }, index) => (incident ? [INCIDENT, ...partsFor(steps)] : partsFor([steps[index]!]))
};
