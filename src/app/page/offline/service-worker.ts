/**
 * Answers the page's requests from what the browser has stored, so that Swarmlab works without a network. It stores nothing
 * itself: keep-site.ts does, in one cache per version of the site.
 *
 * Pages come from the network whenever there is one, so a site can't get stuck on an old version. All other files that matter
 * have a hash in their name: if one is stored, it's the right one, whichever version asks.
 */
const worker = self as unknown as ServiceWorkerGlobalScope;
const { scope } = worker.registration;
const CACHES = `swarmlab ${scope} `;
const HAS_HASH = /^(assets|lessons)\/.*-[\w-]{8}\.\w+$/;
/** Some networks neither answer nor refuse. */
const PATIENCE_MS = 5000;

worker.addEventListener('install', () => void worker.skipWaiting());
worker.addEventListener('activate', (event) => event.waitUntil(worker.clients.claim()));
worker.addEventListener('fetch', (event) => {
	const { request } = event;
	const name = nameOf(request.url);
	if (request.method !== 'GET' || name === undefined || name === 'files.json') return;
	if (request.mode === 'navigate') event.respondWith(openPage(event, name));
	else if (HAS_HASH.test(name)) event.respondWith(stored([name]).then((response) => response ?? fetch(request)));
	else event.respondWith(fetch(request).catch(async () => (await stored([name])) ?? Response.error()));
});

/** The path within the site. */
function nameOf(url: string): string | undefined {
	return url.startsWith(scope) ? url.slice(scope.length).replace(/[?#].*/, '') : undefined;
}

async function openPage(event: FetchEvent, name: string): Promise<Response> {
	const names = name === '' ? ['index.html'] : [name, `${name}.html`, `${name}/index.html`];
	const tabs = await worker.clients.matchAll({ type: 'window', includeUncontrolled: true });
	if (tabs.some(({ url }) => url.startsWith(scope))) {
		// Somebody is working with an older version, and decides when to update.
		const used = await stored(names, 'in-use');
		if (used) return used;
	} else {
		event.waitUntil(tidyUp());
	}
	const fetched = fetch(event.request);
	const late = new Promise<undefined>((resolve) => setTimeout(resolve, PATIENCE_MS));
	const response = await Promise.race([fetched, late]).catch(() => undefined);
	if (response && response.status < 500) return response;
	return (await stored(names, 'files.json')) ?? (await stored(names)) ?? fetched;
}

/** A stored file, from the latest version that has it. @param mark a file that the version must have, too */
async function stored(names: readonly string[], mark?: string): Promise<Response | undefined> {
	for (const version of (await versions()).reverse()) {
		const cache = await caches.open(version);
		if (mark && !(await cache.match(scope + mark))) continue;
		for (const name of names) {
			const response = await cache.match(scope + name);
			if (response) return response;
		}
	}
	return undefined;
}

/** The names of this site's caches, the oldest first. Other sites on the same host have others. */
async function versions(): Promise<string[]> {
	return (await caches.keys()).filter((key) => key.startsWith(CACHES));
}

/**
 * Nobody has the site open, so old versions can go. The last but one stays, because the browser or the host may still send its
 * pages for some minutes.
 */
async function tidyUp(): Promise<void> {
	// The site was replaced by something else, or by a version that doesn't work like this.
	const list = await fetch(`${scope}files.json`, { method: 'HEAD', cache: 'no-cache' }).catch(() => undefined);
	const isGone = list?.status === 404 || list?.status === 410;
	if (isGone) await worker.registration.unregister();
	const known = await versions();
	const old = isGone ? known : known.slice(0, -2);
	await Promise.all(old.map((version) => caches.delete(version)));
	for (const version of await versions()) await (await caches.open(version)).delete(`${scope}in-use`);
}
