import { partsFor } from '../../course/lesson/blocks.ts';
import { LESSON_EXTRAS, PRINT } from '../../course/lesson/parts.ts';
import type { AppState } from '../state/app-state.svelte.ts';
import { Late } from '../../ui/loading/late.svelte.ts';
import { PLAYING } from '../../course/autoplay/parts.ts';

const KEEPING = new Late(() => import('./keep-site.ts'));

/** By then, the page and its worker have requested what they need next. */
const LATER_MS = 5000;

/**
 * Prepares the site for days without a network, once the visitor is at work. Embedded in another page or packaged for a learning
 * platform, it takes no room in the browser.
 */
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

/** Paper can't wait for what's printed, and nobody wants to wait for the first popover. By now it's in the browser's storage. */
function loadRest({ router, walk }: AppState): void {
	if (router.route.page !== 'lesson') return;
	for (const part of [LESSON_EXTRAS, PLAYING, PRINT, ...partsFor(walk.lesson?.steps ?? [])])
		part.request().catch(() => {});
}
