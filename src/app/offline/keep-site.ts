import type { AppState } from '../state/app-state.svelte.ts';
import { offer } from './offer.svelte.ts';

/** Path → the first 16 hexadecimal digits of the file's SHA-256. The build and `swarmlab site` write it into each site. */
type FileList = Readonly<Record<string, string>>;

/** The folder that the site is in. This file is in its `assets`. */
const SITE = import.meta.url.replace(/[^/]*\/[^/]*$/, '');
const LIST = `${SITE}files.json`;
const CACHES = `swarmlab ${SITE} `;
/** An entry in a version's cache: tabs that have this version open would rather keep it for now (service-worker.ts). */
const IN_USE = `${SITE}in-use`;

/**
 * Stores the whole site in the browser, one file after another while the page is idle, so that everything works without a
 * network. Looks for a new version then, and whenever the reader comes back to the tab.
 *
 * If the browser has no room or doesn't allow it, the page needs a network, as any other does.
 * @param onceStored is called after the first attempt
 */
export function keepSite(app: AppState, onceStored: () => void): void {
	let offered = '';
	let isLooking = false;
	const look = async (): Promise<void> => {
		if (isLooking || document.visibilityState === 'hidden') return;
		isLooking = true;
		try {
			const version = await storeLatest();
			if (version !== undefined && version !== offered) {
				offered = version;
				offer(app, () => void update());
			}
		} catch {
			// There's no network, no room or no permission. The next look may find more.
		}
		isLooking = false;
	};
	document.addEventListener('visibilitychange', () => void look());
	void look().then(onceStored);
}

/** @returns the latest version, if all of it is stored and this page belongs to another one */
async function storeLatest(): Promise<string | undefined> {
	const list = await fetch(LIST, { cache: 'no-cache' });
	const text = await list.text();
	// Such a host has no service worker either.
	if (!list.ok || !text.startsWith('{')) return undefined;
	await navigator.serviceWorker.register(`${SITE}service-worker.js`);
	const files = JSON.parse(text) as FileList;
	const version = await digest(new TextEncoder().encode(text));
	const cache = await caches.open(CACHES + version);
	if (!(await cache.match(LIST))) {
		try {
			await fill(cache, files);
		} catch (error) {
			// Half a version is of no use, and the browser may need the room for the learner's work.
			if ((error as Error).name === 'QuotaExceededError') await caches.delete(CACHES + version);
			throw error;
		}
		// It comes last, so a version that has it is complete.
		await cache.put(LIST, new Response(text, { headers: { 'content-type': 'application/json' } }));
	}
	if (ownFiles().every((name) => name in files)) return undefined;
	await (await ownCache())?.put(IN_USE, new Response());
	return version;
}

async function fill(cache: Cache, files: FileList): Promise<void> {
	const versions = await versionCaches();
	for (const [name, hash] of Object.entries(files)) {
		const url = SITE + encodeURI(name);
		if (await cache.match(url)) continue;
		await idle();
		await cache.put(url, (await reused(url, hash, versions)) ?? (await fetched(url, hash)));
	}
}

/** Most files are the same in the next version. */
async function reused(url: string, hash: string, versions: readonly Cache[]): Promise<Response | undefined> {
	for (const cache of versions) {
		const response = await cache.match(url);
		if (response && (await digest(await response.clone().arrayBuffer())) === hash) return response;
	}
	return undefined;
}

/** @throws if it isn't the file that the list means: the site is just being updated, or a login page answers in its place */
async function fetched(url: string, hash: string): Promise<Response> {
	// The page has loaded some of them already.
	for (const cache of ['force-cache', 'reload'] as const) {
		const response = await fetch(url, { cache, priority: 'low' });
		const content = await response.arrayBuffer();
		if (!response.ok || (await digest(content)) !== hash) continue;
		// Browsers refuse to open a page that was stored after a redirect, so this is a new response.
		return new Response(content, { headers: { 'content-type': response.headers.get('content-type') ?? '' } });
	}
	throw new Error(`${url} isn't the file in files.json`);
}

/** What this page's HTML names. The names contain hashes, so no other version has all of them. */
function ownFiles(): string[] {
	const scripts = [...document.scripts].flatMap(({ src }) => (src.startsWith(SITE) ? src.slice(SITE.length) : []));
	const lessons = document.getElementById('site-index')?.textContent?.match(/(?<=")lessons\/[^"]+/g) ?? [];
	return [...scripts, ...lessons];
}

/** The version that this page belongs to, if it's stored. */
async function ownCache(): Promise<Cache | undefined> {
	const own = ownFiles();
	for (const cache of await versionCaches()) {
		const found = await Promise.all(own.map((name) => cache.match(SITE + encodeURI(name))));
		if (found.every(Boolean)) return cache;
	}
	return undefined;
}

async function versionCaches(): Promise<Cache[]> {
	const keys = await caches.keys();
	return Promise.all(keys.filter((key) => key.startsWith(CACHES)).map((key) => caches.open(key)));
}

async function update(): Promise<void> {
	for (const cache of await versionCaches()) await cache.delete(IN_USE);
	location.reload();
}

/** As in files.json. */
async function digest(content: BufferSource): Promise<string> {
	const bytes = new Uint8Array(await crypto.subtle.digest('SHA-256', content)).subarray(0, 8);
	return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

/** Safari can't say when it's idle. */
function idle(): Promise<unknown> {
	const { requestIdleCallback } = window as Partial<Window>;
	return new Promise((resolve) => (requestIdleCallback ? requestIdleCallback(resolve) : setTimeout(resolve, 50)));
}
