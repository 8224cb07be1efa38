import { canReload } from './can-reload.ts';

/** Pauses before something is asked for again, in milliseconds. */
const PAUSES_MS = [300, 2000];

let tellMissing: (canReload: boolean) => void = () => {};

/** @param listener told when something can't be loaded, although it was asked for again */
export function whenMissing(listener: (canReload: boolean) => void): void {
	tellMissing = listener;
}

/** Loads something with `import()`. A connection that breaks off for a moment is no reason to do without it. */
export async function retried<T>(load: () => Promise<T>): Promise<T> {
	let missingStyle: string | undefined;
	for (let attempt = 0; ; attempt++) {
		try {
			if (missingStyle !== undefined) await renewStyle(missingStyle);
			missingStyle = undefined;
			return await load();
		} catch (error) {
			missingStyle = /preload CSS for (\S+)/.exec(String(error))?.[1] ?? missingStyle;
			const pause = PAUSES_MS[attempt];
			if (pause === undefined) {
				void canReload().then(tellMissing);
				throw error;
			}
			await new Promise((resolve) => setTimeout(resolve, pause));
		}
	}
}

/** Vite requests a style sheet only once, even if that fails. */
function renewStyle(href: string): Promise<void> {
	const old = [...document.querySelectorAll<HTMLLinkElement>('link[rel=stylesheet]')].find(
		(link) => link.href === href
	);
	const link = document.createElement('link');
	link.rel = 'stylesheet';
	link.href = href;
	return new Promise((resolve, reject) => {
		link.onload = () => resolve();
		link.onerror = () => reject(new Error(`Unable to preload CSS for ${href}`));
		if (old) old.replaceWith(link);
		else document.head.append(link);
	});
}
