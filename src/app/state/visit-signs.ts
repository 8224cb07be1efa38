// What the browser reveals about whether somebody has just arrived, or has only reloaded the page.

const KEY = 'swarmlab:visit';
/** The longest gap that counts as a reload. Browsers also bring back sessionStorage when they restore yesterday's tabs. */
const RELOAD_MS = 5000;

export const navigationType = (): string | undefined =>
	(performance.getEntriesByType('navigation')[0] as PerformanceNavigationTiming | undefined)?.type;

/** Saves the storage key of the learner who's known to be at this tab, if any. Call it when the page closes. */
export function rememberForReload(learner: string | undefined): void {
	try {
		sessionStorage.setItem(KEY, JSON.stringify({ learner, at: Date.now() }));
	} catch {
		// Without sessionStorage, a reload counts as a new visit.
	}
}

/** Returns what `rememberForReload` saved, unless this page was opened in another way than by reloading. */
export function learnerBeforeReload(): string | undefined {
	try {
		const { learner, at = 0 } = JSON.parse(sessionStorage.getItem(KEY) ?? '{}') as { learner?: string; at?: number };
		const requestedAt = Date.now() - performance.now();
		return navigationType() === 'reload' && requestedAt - at < RELOAD_MS ? learner : undefined;
	} catch {
		return undefined;
	}
}

/**
 * Calls `listener` before the open page follows an address from the address bar or a bookmark. Only browsers with the
 * Navigation API can tell those from the page's own links.
 */
export function onAddressEntered(listener: (hash: string) => void): void {
	(window as { navigation?: EventTarget }).navigation?.addEventListener('navigate', (event) => {
		const { userInitiated, sourceElement, navigationType: type, destination } = event as NavigateEvent;
		if (userInitiated && sourceElement === null && type !== 'traverse' && destination.sameDocument)
			listener(new URL(destination.url).hash);
	});
}
