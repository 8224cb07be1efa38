/**
 * The service worker, which serves requests from the cache so that Swarmlab works offline. It caches nothing itself:
 * cache-site.ts fills one cache per version of the site.
 *
 * Pages are fetched network-first, so that a site can't get stuck on an old version. Files with a hash in their name
 * never change, so they're served cache-first.
 */
const worker = self as unknown as ServiceWorkerGlobalScope;
const { scope } = worker.registration;
const CACHE_PREFIX = `swarmlab ${scope} `;
const HAS_HASH = /^(assets|lessons)\/.*-[\w-]{8}\.\w+$/;
/**
 * How long to wait for the network before serving a cached page. On some networks, requests hang instead of failing.
 */
const NETWORK_TIMEOUT_MS = 5000;

worker.addEventListener('install', () => void worker.skipWaiting());
worker.addEventListener('activate', (event) => event.waitUntil(worker.clients.claim()));
worker.addEventListener('fetch', (event) => {
	const { request } = event;
	const name = nameOf(request.url);
	if (request.method !== 'GET' || name === undefined || name === 'files.json') return;
	if (request.mode === 'navigate') event.respondWith(openPage(event, name));
	else if (HAS_HASH.test(name)) event.respondWith(findCached([name]).then((response) => response ?? fetch(request)));
	else event.respondWith(fetch(request).catch(async () => (await findCached([name])) ?? Response.error()));
});

/** Returns the URL's path relative to the site, or undefined if the URL is outside the site. */
function nameOf(url: string): string | undefined {
	return url.startsWith(scope) ? url.slice(scope.length).replace(/[?#].*/, '') : undefined;
}

async function openPage(event: FetchEvent, name: string): Promise<Response> {
	const names = name === '' ? ['index.html'] : [name, `${name}.html`, `${name}/index.html`];
	const tabs = await worker.clients.matchAll({ type: 'window', includeUncontrolled: true });
	if (tabs.some(({ url }) => url.startsWith(scope))) {
		// If an open tab uses an older version, keep serving that version until the user chooses to update.
		const used = await findCached(names, 'in-use');
		if (used) return used;
	} else {
		event.waitUntil(deleteOldVersions());
	}
	const fetched = fetch(event.request);
	const timeout = new Promise<undefined>((resolve) => setTimeout(resolve, NETWORK_TIMEOUT_MS));
	const response = await Promise.race([fetched, timeout]).catch(() => undefined);
	if (response && response.status < 500) return response;
	return (await findCached(names, 'files.json')) ?? (await findCached(names)) ?? fetched;
}

/**
 * Returns a cached file from the newest site version that has one of `names`.
 * @param mark if set, only versions that contain this entry are searched
 */
async function findCached(names: readonly string[], mark?: string): Promise<Response | undefined> {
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

/** Returns the names of this site's caches, oldest first. Excludes other sites on the same host. */
async function versions(): Promise<string[]> {
	return (await caches.keys()).filter((key) => key.startsWith(CACHE_PREFIX));
}

/**
 * Deletes old versions from the cache. Call only when no tab has the site open. The previous version stays, because the
 * browser or the host may serve its pages for a few more minutes.
 */
async function deleteOldVersions(): Promise<void> {
	// If files.json is gone, the site has been replaced, so unregister the service worker and delete all its caches.
	const list = await fetch(`${scope}files.json`, { method: 'HEAD', cache: 'no-cache' }).catch(() => undefined);
	const isGone = list?.status === 404 || list?.status === 410;
	if (isGone) await worker.registration.unregister();
	const known = await versions();
	const old = isGone ? known : known.slice(0, -2);
	await Promise.all(old.map((version) => caches.delete(version)));
	for (const version of await versions()) await (await caches.open(version)).delete(`${scope}in-use`);
}
