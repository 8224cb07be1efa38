import { SITE_LANGUAGES } from './site-languages.ts';
import { remoteLessonHash, isRemoteLesson, parseRemoteLessonHash } from './remote-lesson.ts';

/** A location in the app. Routes are stored in the URL fragment, so that the site works on any static host. */
export type Route =
	| { page: 'lesson'; lesson: string; /** A step ID, or '' for the first step. */ step: string }
	| { page: 'home' }
	/** The course's table of contents. */
	| { page: 'contents' }
	/** The page of the article that a chapter follows, at one of its sections. */
	| { page: 'article'; chapter: string; section?: string }
	/** `entry` selects an entry of the cheat sheet (see course/cheat-sheet/entries.ts). */
	| { page: 'cheat-sheet'; entry?: string }
	/** The teacher's page or, with `link`, the page for joining a class (see classroom/class-plan.ts). */
	| { page: 'class'; link?: string }
	/** The fire drill for a stack file. */
	| { page: 'drill' }
	/** The form for starting a new sandbox. */
	| { page: 'start' }
	/** A shared session (see work/links/link.ts). Once it's open, this route is replaced by a lesson or sandbox route. */
	| { page: 'shared'; link: string }
	/** The sandbox with the ID `world`, by default the most recent one. */
	| { page: 'sandbox'; world?: string };

/** A reserved step ID that opens the lesson's challenge in a practice session. */
export const PRACTICE_STEP = '_practice';

/** Returns the reserved step ID that plays the lesson from `step` on, or from its start if `step` is ''. */
export const watchedStep = (step: string): string => `_watch${step && `.${step}`}`;

/** The inverse of `watchedStep`. Returns undefined for other step IDs. */
export const stepToWatch = (id: string): string | undefined => /^_watch(?:\.|$)(.*)/.exec(id)?.[1];

/**
 * The lesson that this HTML page was prerendered for, if any (see site/lesson-page.ts). It opens if the URL has no
 * route.
 */
const prerenderedLesson = typeof document === 'undefined' ? undefined : document.documentElement.dataset['lesson'];

/**
 * Parses a URL fragment. An empty fragment is the home page, and the other forms are:
 * - `#/lesson/<id>/<step>` and `#/from/<url>#<step>`
 * - `#/sandbox`, `#/sandbox/run/<id>` and `#/session/<link>`
 * - `#/article/<chapter>[/<section>]`
 * - `#/contents`, `#/drill`, `#/class[/<link>]` and `#/cheat-sheet[/<entry>]`
 *
 * Anything else yields an empty lesson ID, which opens the most recent lesson, or else the first.
 */
export function parseRoute(hash: string): Route {
	// A fragment such as `#zh` isn't a route. It selects the language of a prerendered page when JavaScript is off.
	if (prerenderedLesson && (hash === '' || SITE_LANGUAGES.includes(hash.slice(1))))
		return { page: 'lesson', lesson: prerenderedLesson, step: '' };
	const remote = parseRemoteLessonHash(hash);
	if (remote) return { page: 'lesson', ...remote };
	const [page, first = '', second = ''] = hash.replace(/^#\/?/, '').split('/').map(decode);
	if (page === 'sandbox') {
		if (first !== 'run') return { page: 'start' };
		return { page: 'sandbox', ...(second && { world: second }) };
	}
	if (page === 'contents' || page === 'drill') return { page };
	if (page === 'article') return { page, chapter: first, ...(second && { section: second }) };
	if (page === 'cheat-sheet') return { page, ...(first && { entry: first }) };
	if (page === 'session') return { page: 'shared', link: `${first}/${second}` };
	if (page === 'class') {
		const link = hash.replace(/^#\/?class\/?/, '');
		return { page: 'class', ...(link && { link }) };
	}
	if (page === '') return { page: 'home' };
	return { page: 'lesson', lesson: page === 'lesson' ? first : '', step: page === 'lesson' ? second : '' };
}

export function writeRoute(route: Route): string {
	if (route.page === 'home') return '#/';
	if (route.page === 'contents' || route.page === 'drill') return `#/${route.page}`;
	if (route.page === 'article')
		return `#/article/${encodeURIComponent(route.chapter)}${route.section ? `/${route.section}` : ''}`;
	if (route.page === 'cheat-sheet') return `#/cheat-sheet${route.entry ? `/${route.entry}` : ''}`;
	if (route.page === 'class') return `#/class${route.link ? `/${route.link}` : ''}`;
	if (route.page === 'start') return '#/sandbox';
	if (route.page === 'shared') return `#/session/${route.link}`;
	if (route.page === 'sandbox') return `#/sandbox/run${route.world ? `/${route.world}` : ''}`;
	if (isRemoteLesson(route.lesson)) return remoteLessonHash(route.lesson, route.step);
	return `#/lesson/${encodeURIComponent(route.lesson)}${route.step ? `/${encodeURIComponent(route.step)}` : ''}`;
}

function decode(part: string): string {
	try {
		return decodeURIComponent(part);
	} catch {
		return '';
	}
}
