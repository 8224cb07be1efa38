import { reportActivity } from '../ui/dom/user-activity.ts';

let isInView = $state(true);
let isPageShown = $state(!document.hidden);
/** The number of pending calls from the host page. */
let calls = $state(0);

// With the default root, the observer reports whether the frame is within the top-level viewport.
new IntersectionObserver((entries) => {
	isInView = entries.at(-1)!.isIntersecting;
	if (isInView) reportActivity();
}).observe(document.documentElement);
document.addEventListener('visibilitychange', () => (isPageShown = !document.hidden));

/** Returns true if the frame is at least partly visible, or the host page has a pending call. */
export const isSeen = (): boolean => (isInView && isPageShown) || calls > 0;

/** Keeps the simulation running until the callback has finished, even if the frame is off-screen. */
export async function keepAwake<T>(act: () => T | Promise<T>): Promise<T> {
	reportActivity();
	calls++;
	try {
		return await act();
	} finally {
		calls--;
	}
}
