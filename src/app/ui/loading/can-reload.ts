/** The folder that the site is in. This file is in its `assets`. */
export const SITE = import.meta.url.replace(/[^/]*\/[^/]*$/, '');
/** Lists the site's files. It's stored last, so a copy that has it is complete (page/offline/keep-site.ts). */
export const LIST = `${SITE}files.json`;
/** Some networks neither answer nor refuse. */
const PATIENCE_MS = 4000;

/** Whether the browser has a complete copy of any version of the site. */
export async function hasCopy(): Promise<boolean> {
	try {
		return (await caches.match(LIST)) !== undefined;
	} catch {
		return false;
	}
}

/** Whether a reload would bring the page back. Otherwise, the browser's error page would take the place of one that still works. */
export async function canReload(): Promise<boolean> {
	if (await hasCopy()) return true;
	try {
		const signal = AbortSignal.timeout(PATIENCE_MS);
		return (await fetch(location.pathname, { method: 'HEAD', cache: 'no-store', signal })).status < 500;
	} catch {
		return false;
	}
}
