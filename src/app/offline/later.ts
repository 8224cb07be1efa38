import { partsFor } from '../lesson/blocks.ts';
import { LESSON_EXTRAS, PRINT } from '../parts.ts';
import type { AppState } from '../state.svelte.ts';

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
		import('./keep-site.ts').then(
			({ keepSite }) => keepSite(app, () => loadRest(app)),
			() => loadRest(app)
		);
	}, LATER_MS);
}

/** Paper can't wait for what's printed, and nobody wants to wait for the first popover. By now it's in the browser's storage. */
function loadRest({ route, lesson }: AppState): void {
	if (route.page !== 'lesson') return;
	for (const part of [LESSON_EXTRAS, PRINT, ...partsFor(lesson?.steps ?? [])]) part.request().catch(() => {});
}
