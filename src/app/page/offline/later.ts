import { partsFor } from '../../course/lesson/blocks.ts';
import { LESSON_EXTRAS, PRINT } from '../../course/lesson/parts.ts';
import type { AppState } from '../state/app-state.svelte.ts';
import { Late } from '../../ui/loading/late.svelte.ts';
import { PLAYING } from '../../course/autoplay/parts.ts';

const KEEPING = new Late(() => import('./keep-site.ts'));

/** The delay before offline caching starts, so that the page and its worker can load what they need first. */
const LATER_MS = 5000;

/** Starts caching the site for offline use after a delay. Embedded pages and SCORM packages aren't cached. */
export function keepSiteLater(app: AppState): void {
	const isGuest = parent !== window || document.documentElement.dataset['scorm'] !== undefined;
	setTimeout(() => {
		if (import.meta.env.DEV || isGuest || !('serviceWorker' in navigator)) return loadRest(app);
		KEEPING.request().then(
			({ keepSite }) => keepSite(app, () => loadRest(app)),
			() => loadRest(app)
		);
	}, LATER_MS);
}

/**
 * Preloads the lesson's remaining lazy modules. Printing can't wait for a module, and the first popover should open
 * without delay.
 */
function loadRest({ router, walk }: AppState): void {
	if (router.route.page !== 'lesson') return;
	for (const part of [LESSON_EXTRAS, PLAYING, PRINT, ...partsFor(walk.lesson?.steps ?? [])])
		part.request().catch(() => {});
}
