import { reportActivity } from '../ui/dom/user-activity.ts';

let isInView = $state(true);
let isPageShown = $state(!document.hidden);
/** What scripts of the page around the frame wait for. */
let calls = $state(0);

// Without a root, this also tells whether the page around the frame is scrolled to it.
new IntersectionObserver((entries) => {
	isInView = entries.at(-1)!.isIntersecting;
	if (isInView) reportActivity();
}).observe(document.documentElement);
document.addEventListener('visibilitychange', () => (isPageShown = !document.hidden));

/** Whether any part of the frame can be seen now, or somebody waits for it. */
export const isSeen = (): boolean => (isInView && isPageShown) || calls > 0;

/** Lets the machines run until it's done: commands take virtual time. */
export async function keepAwake<T>(act: () => T | Promise<T>): Promise<T> {
	reportActivity();
	calls++;
	try {
		return await act();
	} finally {
		calls--;
	}
}
