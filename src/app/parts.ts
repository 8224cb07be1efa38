import { Late } from './late.svelte.ts';
import { loadCourse } from './lesson-data.ts';
import type { Route } from './route.ts';

/**
 * What isn't needed to read a step and type at the prompt. Each of them is a file of the built page, which has all that's
 * needed at the same moment.
 */

/** xterm, and how terminals look and work. */
export const TERMINAL = new Late(() => import('./terminal/live-screens.ts'));
/** The diagrams, the explanation line, and the time bar: everything that explains the cluster. */
export const BENCH = new Late(() => import('./bench/bench.ts'));
/** Their Chinese sentences. The English ones come with them. */
export const CHINESE_SENTENCES = new Late(async () => {
	const chinese = await import('../core/view/chinese.ts');
	chinese.addChinese();
	return chinese;
});
/** The routing mesh, once there is one to draw. */
export const MESH = new Late(() => import('./diagrams/IngressDiagram.svelte'));
/** What only the large one has beside and below it. */
export const MESH_DETAILS = new Late(() => import('./diagrams/mesh-details.ts'));
/** Diagrams as text. */
export const TEXT_TWIN = new Late(() => import('./diagrams/TextTwin.svelte'));
/** What only the large Raft diagram has: the quorum, the logs, and what each manager believes. */
export const RAFT_DETAILS = new Late(() => import('./diagrams/raft-details.ts'));
/** The choice of whose view the diagrams show, once there are several managers. */
export const VIEWPOINTS = new Late(() => import('./bench/viewpoints.ts'));
/** The time bar in words. */
export const TIMELINE_TEXT = new Late(() => import('./time/TimelineText.svelte'));
export const NODE_MENU = new Late(() => import('./bench/NodeMenu.svelte'));
/** The lesson on paper. */
export const PRINT = new Late(async () => {
	const diagrams = Promise.all([MESH.request(), MESH_DETAILS.request(), RAFT_DETAILS.request()]);
	const { default: PrintLesson } = await import('./lesson/PrintLesson.svelte');
	await diagrams;
	return { PrintLesson };
});
/** What only some steps have, and what opens when the learner asks for it. */
export const LESSON_EXTRAS = new Late(() => import('./lesson/extras.ts'));
/** Few lessons have one, and only their plots need d3's scales. */
export const EXPERIMENT = new Late(() => import('./lesson/Experiment.svelte'));
export const QUIZ = new Late(() => import('./lesson/quiz/Quiz.svelte'));
/** The titles of all lessons and their steps. */
export const COURSE = new Late(loadCourse);
/** The start page and the contents, which show them. */
export const COURSE_PAGES = new Late(async () => {
	const titles = COURSE.request();
	const pages = await import('./home/course-pages.ts');
	await titles;
	return { Contents: pages.Contents, Home: pages.Home };
});
export const CLASS_PAGES = new Late(async () => {
	const titles = COURSE.request();
	const { ClassPage, Join } = await import('./class/class-pages.ts');
	await titles;
	return { ClassPage, Join };
});
export const SANDBOX_START = new Late(() => import('./sandbox/Choose.svelte'));
/** What terminals have below them on phones, and how they show up there while the lesson is in view. */
export const SMALL_SCREEN = new Late(() => import('./terminal/small-screen.ts'));
/** Reads recordings: from files, and those that the browser has stored. */
export const RECORDINGS = new Late(() => import('./kept/recordings.ts'));
/** How wide terminals draw characters that English has none of. */
export const CHARACTER_WIDTHS = new Late(() => import('@xterm/addon-unicode11'));
/** Opens lessons from other sites. */
export const FROM_ELSEWHERE = new Late(() => import('./from/from.ts'));
/** What the Share menu offers, and what opens the links that it makes. */
export const SHARE_MENU = new Late(() => import('./share/ShareMenu.svelte'));
export const SHARED_SESSIONS = new Late(() => import('./share/open-link.ts'));
export const KEYS_PANEL = new Late(() => import('./KeysPanel.svelte'));
/** The tree of a session's branches, and two of them side by side. */
export const BRANCHES = new Late(() => import('./time/branches/Compare.svelte'));
export const WEB_PANE = new Late(() => import('./web/WebPane.svelte'));

/** The part that a page can't do without. It's requested before the page is drawn. */
export function partOf(page: Route['page']): Late<object> {
	if (page === 'home' || page === 'contents') return COURSE_PAGES;
	if (page === 'shared') return SHARED_SESSIONS;
	if (page === 'class') return CLASS_PAGES;
	return page === 'start' ? SANDBOX_START : BENCH;
}
