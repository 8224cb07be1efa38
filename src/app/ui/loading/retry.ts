import { canReload } from './can-reload.ts';

/** The delay before each retry. */
const RETRY_DELAYS_MS = [300, 2000];

let failureListener: (canReload: boolean) => void = () => {};

/** Sets the listener that is called when a module fails to load after all retries. */
export function onLoadFailure(listener: (canReload: boolean) => void): void {
	failureListener = listener;
}

/** Runs a dynamic import, and retries it on failure to survive brief network outages. */
export async function withRetry<T>(load: () => Promise<T>): Promise<T> {
	let missingStyle: string | undefined;
	for (let attempt = 0; ; attempt++) {
		try {
			if (missingStyle !== undefined) await reloadStyleSheet(missingStyle);
			missingStyle = undefined;
			return await load();
		} catch (error) {
			missingStyle = /preload CSS for (\S+)/.exec(String(error))?.[1] ?? missingStyle;
			const pause = RETRY_DELAYS_MS[attempt];
			if (pause === undefined) {
				void canReload().then(failureListener);
				throw error;
			}
			await new Promise((resolve) => setTimeout(resolve, pause));
		}
	}
}

/** Reloads a style sheet that failed to load, which Vite never retries by itself. */
function reloadStyleSheet(href: string): Promise<void> {
	const old = [...document.querySelectorAll<HTMLLinkElement>('link[rel=stylesheet]')].find(
		(link) => link.href === href
	);
	const link = document.createElement('link');
	link.rel = 'stylesheet';
	link.href = href;
	return new Promise((resolve, reject) => {
		link.onload = () => resolve();
		link.onerror = () => reject(new Error(`Unable to preload CSS for ${href}`));
		// The old link stays, because another module's retry may be waiting for it.
		if (old) old.after(link);
		else document.head.append(link);
	});
}
