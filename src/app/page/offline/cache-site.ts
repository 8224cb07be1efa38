import type { Language } from '../../../core/locale/languages.ts';
import { hasOfflineCopy, FILE_LIST_URL, SITE_URL } from '../../ui/loading/can-reload.ts';
import type { AppState } from '../../state/app-state.svelte.ts';
import { storage } from '../../storage/storage.ts';
import { isHarmlessChange, WrongFileError, type FileList } from './changed-files.ts';
import { filesToStore } from './file-order.ts';
import { queueNotice } from './queue-notice.svelte.ts';
import { OFFLINE_TEXTS } from './texts.ts';

const CACHE_PREFIX = `swarmlab ${SITE_URL} `;
/**
 * A marker entry in an old version's cache. It makes service-worker.ts keep serving that version to open tabs until the
 * user updates.
 */
const IN_USE = `${SITE_URL}in-use`;
/** The time between attempts to complete a first copy after the connection was lost, in ms. */
const RETRY_MS = 5000;
/** How many interrupted attempts pass without a notice, which is enough for a class's server to restart. */
const SILENT_ATTEMPTS = 3;

/**
 * Caches the site for offline use. If the browser is in data-saver mode, asks the reader first.
 * @param onceStored called after the first attempt to cache the site, or immediately if none is made
 */
export function cacheSite(app: AppState, onceStored: () => void): void {
	const { connection } = navigator as { connection?: { saveData?: boolean } };
	if (!connection?.saveData || storage.read('copy') === 'wanted') return watchForUpdates(app, onceStored);
	onceStored();
	if (storage.read('copy') === 'offered') return;
	storage.write('copy', 'offered');
	const { savingData: title, copySize: text, store } = OFFLINE_TEXTS[app.settings.language];
	const run = (): void => {
		storage.write('copy', 'wanted');
		app.notices.note = undefined;
		watchForUpdates(app, () => {});
	};
	queueNotice(app, { tone: 'plain', title, text, action: { text: store, run } });
}

/**
 * Caches the whole site, one file at a time while the page is idle. Checks for a new version now, and whenever the
 * reader returns to the tab or comes back online.
 *
 * If caching fails, a notice says that the site won't work offline, until a later attempt succeeds.
 */
function watchForUpdates(app: AppState, onceStored: () => void): void {
	let offered = '';
	let isChecking = false;
	let failures = 0;
	let retry: ReturnType<typeof setTimeout> | undefined;
	let withdrawError: (() => void) | undefined;
	const check = async (): Promise<void> => {
		if (isChecking || document.visibilityState === 'hidden') return;
		isChecking = true;
		clearTimeout(retry);
		try {
			const version = await storeLatest(app.settings.language);
			withdrawError?.();
			if (version !== undefined && version !== offered) {
				offered = version;
				const { title, text, update: action } = OFFLINE_TEXTS[app.settings.language];
				queueNotice(app, { tone: 'plain', title, text, action: { text: action, run: () => void update() } });
			}
		} catch (error) {
			// Log the reason for the site's operator. The next check tries again.
			if (!(error instanceof InterruptedError))
				console.warn(`Swarmlab can't store a copy for use without a network. ${String(error)}`);
			if (!(await hasOfflineCopy())) {
				const isInterrupted = error instanceof InterruptedError;
				if (isInterrupted) retry = setTimeout(() => void check(), RETRY_MS);
				if (!isInterrupted || ++failures > SILENT_ATTEMPTS) withdrawError ??= showCacheError(app, error);
			}
		}
		isChecking = false;
	};
	document.addEventListener('visibilitychange', () => void check());
	addEventListener('online', () => void check());
	void check().then(onceStored);
}

/**
 * Shows why the site couldn't be cached. A persistent reason is only shown once, not on every visit. Returns a function
 * that withdraws the notice.
 */
function showCacheError(app: AppState, error: unknown): () => void {
	const t = OFFLINE_TEXTS[app.settings.language];
	const say = (text: string): (() => void) => queueNotice(app, { tone: 'plain', title: t.noCopy, text });
	if (error instanceof InterruptedError) return say(t.interrupted);
	const { name } = error as Error;
	if (storage.read('no-copy') === name) return () => {};
	storage.write('no-copy', name);
	if (error instanceof WrongFileError) return say(t.changed(error.file));
	return say(name === 'QuotaExceededError' ? t.noRoom : t.refused);
}

class InterruptedError extends Error {
	override name = 'InterruptedError';
}

/**
 * Downloads a file at low priority.
 * @throws InterruptedError if the connection fails
 */
async function download(url: string, cache: RequestCache): Promise<{ response: Response; content: ArrayBuffer }> {
	try {
		const response = await fetch(url, { cache, priority: 'low' });
		return { response, content: await response.arrayBuffer() };
	} catch (cause) {
		throw new InterruptedError(`${url} can't be loaded`, { cause });
	}
}

/**
 * Caches the latest version of the site.
 * @returns the hash of that version if the open page is from a different one, otherwise undefined
 */
async function storeLatest(language: Language): Promise<string | undefined> {
	const { response: list, content } = await download(FILE_LIST_URL, 'no-cache');
	const text = new TextDecoder().decode(content);
	// A host without files.json has no service worker either.
	if (!list.ok || !text.startsWith('{')) return undefined;
	await navigator.serviceWorker.register(`${SITE_URL}service-worker.js`);
	const files = JSON.parse(text) as FileList;
	const version = await digest(new TextEncoder().encode(text));
	const cache = await caches.open(CACHE_PREFIX + version);
	if (!(await cache.match(FILE_LIST_URL))) {
		try {
			await fill(cache, files, language);
		} catch (error) {
			// Delete the incomplete cache, because the browser may need the space for the learner's work.
			if ((error as Error).name === 'QuotaExceededError') await caches.delete(CACHE_PREFIX + version);
			throw error;
		}
		// Cache files.json last, so that its presence marks the version as complete.
		await cache.put(FILE_LIST_URL, new Response(text, { headers: { 'content-type': 'application/json' } }));
	}
	if (ownFiles().every((name) => name in files)) return undefined;
	await (await ownCache())?.put(IN_USE, new Response());
	return version;
}

async function fill(cache: Cache, files: FileList, language: Language): Promise<void> {
	const versions = await versionCaches();
	for (const name of filesToStore(Object.keys(files), language, location.pathname.replace(/^.*\//, ''))) {
		const url = SITE_URL + encodeURI(name);
		if (await cache.match(url)) continue;
		await idle();
		await cache.put(url, (await findCached(url, files[name]!, versions)) ?? (await fetchVerified(name, files)));
	}
}

/** Looks for an identical file in the caches of other versions, since most files don't change between versions. */
async function findCached(url: string, hash: string, versions: readonly Cache[]): Promise<Response | undefined> {
	for (const cache of versions) {
		const response = await cache.match(url);
		if (response && (await digest(await response.clone().arrayBuffer())) === hash) return response;
	}
	return undefined;
}

/**
 * Downloads a file and verifies its hash.
 * @throws WrongFileError on a mismatch, for example during a deployment or behind a login page
 */
async function fetchVerified(name: string, files: FileList): Promise<Response> {
	// Try the HTTP cache first, because the page has already loaded some of the files.
	for (const cache of ['force-cache', 'reload'] as const) {
		const { response, content } = await download(SITE_URL + encodeURI(name), cache);
		if (!response.ok) continue;
		const type = response.headers.get('content-type') ?? '';
		const isSame = (await digest(content)) === files[name];
		if (!isSame && !(cache === 'reload' && isHarmlessChange(name, type, content, files))) continue;
		// Build a new response, because browsers refuse to open a cached page that came from a redirect.
		return new Response(content, { headers: { 'content-type': type } });
	}
	throw new WrongFileError(name);
}

/**
 * Returns the files that this page's HTML references. Their names contain hashes, so together they identify the site's
 * version.
 */
function ownFiles(): string[] {
	// Ignore scripts outside assets/, which the host has injected.
	const scripts = [...document.scripts].flatMap(({ src }) =>
		src.startsWith(`${SITE_URL}assets/`) ? src.slice(SITE_URL.length) : []
	);
	const lessons = document.getElementById('site-index')?.textContent?.match(/(?<=")lessons\/[^"]+/g) ?? [];
	return [...scripts, ...lessons];
}

/** Returns the cache of the site version that this page belongs to, if there is one. */
async function ownCache(): Promise<Cache | undefined> {
	const own = ownFiles();
	for (const cache of await versionCaches()) {
		const found = await Promise.all(own.map((name) => cache.match(SITE_URL + encodeURI(name))));
		if (found.every(Boolean)) return cache;
	}
	return undefined;
}

async function versionCaches(): Promise<Cache[]> {
	const keys = await caches.keys();
	return Promise.all(keys.filter((key) => key.startsWith(CACHE_PREFIX)).map((key) => caches.open(key)));
}

async function update(): Promise<void> {
	for (const cache of await versionCaches()) await cache.delete(IN_USE);
	location.reload();
}

/** Hashes `content` in the format of files.json: the first 16 hex digits of its SHA-256. */
async function digest(content: BufferSource): Promise<string> {
	const bytes = new Uint8Array(await crypto.subtle.digest('SHA-256', content)).subarray(0, 8);
	return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

/** Resolves when the browser is idle. Falls back to a timeout in Safari, which has no requestIdleCallback. */
function idle(): Promise<unknown> {
	const { requestIdleCallback } = window as Partial<Window>;
	return new Promise((resolve) => (requestIdleCallback ? requestIdleCallback(resolve) : setTimeout(resolve, 50)));
}
