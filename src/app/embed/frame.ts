/**
 * The first script to run in an embed's frame (inserted by site/embed-files.ts). Shims storage and workers, so that the
 * app also works in a sandboxed frame with an opaque origin.
 */
import { remoteLessonHash, isRemoteLesson } from '../routing/remote-lesson.ts';
import { frameUrl } from './frame-url.ts';
import { prepareStill } from './figure/first-paint.ts';
import { shareWorker } from './share-worker.ts';
import { setContentSecurityPolicy } from './policy.ts';

const { searchParams } = frameUrl;
const isDrill = searchParams.has('drill') && !searchParams.get('lesson');

/**
 * Creates an in-memory `Storage`. Embeds store nothing on the reader's computer unless the `progress` option is set.
 * @param changed called after each change
 */
function createMemoryStorage(texts: Map<string, string>, changed: () => void = () => {}): Storage {
	return {
		get length() {
			return texts.size;
		},
		key: (index) => [...texts.keys()][index] ?? null,
		getItem: (key) => texts.get(key) ?? null,
		setItem(key, text) {
			texts.set(key, String(text));
			changed();
		},
		removeItem(key) {
			texts.delete(key);
			changed();
		},
		clear() {
			texts.clear();
			changed();
		}
	};
}

/**
 * Creates the persistent storage for the `progress` option. Each site path and lesson gets its own localStorage key,
 * separate from the full site's data. A change throws if it can't be stored, so that the app can tell the reader.
 */
function createPersistentStorage(): Storage {
	const key = `swarm-lab ${new URL('.', frameUrl).pathname} ${searchParams.get('lesson') ?? ''}`;
	let box: Storage | undefined;
	let texts = new Map<string, string>();
	try {
		box = window.localStorage;
		texts = new Map(JSON.parse(box.getItem(key) ?? '[]') as [string, string][]);
	} catch {
		// localStorage is unavailable in this frame, or the entry is damaged. Start without progress.
	}
	return createMemoryStorage(withHostSettings(texts), () => {
		if (!box) throw new DOMException('This frame has no storage.', 'SecurityError');
		box.setItem(key, JSON.stringify([...texts]));
	});
}

/** Adds the host page's language and theme to the stored texts, where the app reads its settings. */
function withHostSettings(texts: Map<string, string>): Map<string, string> {
	const [lang, theme] = [searchParams.get('lang'), searchParams.get('theme')];
	if (lang) texts.set('swarmlab.language', JSON.stringify(lang));
	if (theme) texts.set('swarmlab.theme', JSON.stringify(theme));
	return texts;
}

/**
 * Patches the worker constructors for frames that don't have the site's origin. Such frames can only start workers from
 * blob URLs, and Chromium rejects module workers there. So the blob loads the real script with `import()`, and queues
 * messages until it has loaded.
 */
function allowWorkers(): void {
	const Real = window.Worker;
	const RealShared = window.SharedWorker;
	const begin = (url: string): string => `
		const early = [], types = ['message', 'connect'], keep = (event) => early.push(event);
		for (const type of types) addEventListener(type, keep);
		import(${JSON.stringify(url)}).then(() => {
			for (const type of types) removeEventListener(type, keep);
			for (const { type, data, ports } of early) dispatchEvent(new MessageEvent(type, { data, ports: [...ports] }));
		}, reportError);`;
	const scriptFor = (url: string | URL, { Blob, URL }: typeof globalThis): string =>
		URL.createObjectURL(new Blob([begin(String(url))], { type: 'text/javascript' }));
	const named = ({ name }: WorkerOptions = {}): WorkerOptions => (name === undefined ? {} : { name });
	window.Worker = function (url: string | URL, options?: WorkerOptions): Worker {
		return new Real(scriptFor(url, window), named(options));
	} as unknown as typeof Worker;
	window.SharedWorker = function (url: string | URL, options?: WorkerOptions): SharedWorker {
		// Labs only share a worker if they use the same script URL, so create the blob once, in the host page.
		const { customElements } = parent;
		const element = customElements.get('swarm-lab') as { workers?: Record<string, string> } | undefined;
		const scripts = element ? (element.workers ??= {}) : {};
		scripts[String(url)] ??= scriptFor(url, parent as typeof window);
		return new RealShared(scripts[String(url)]!, named(options));
	} as unknown as typeof SharedWorker;
}

/** Shows an error and a link to the full site if a script or stylesheet fails to load before the app has started. */
function reportLoadErrors(): void {
	addEventListener(
		'error',
		({ target }) => {
			const place = document.getElementById('app');
			if (!(target instanceof HTMLScriptElement || target instanceof HTMLLinkElement) || place?.childElementCount)
				return;
			if (window.origin !== frameUrl.origin)
				console.error(
					`swarmlab: this frame doesn't have the origin ${frameUrl.origin}, so the files there need the header "Access-Control-Allow-Origin: *".`
				);
			document.addEventListener('DOMContentLoaded', () => {
				// build/start-texts.ts embeds these messages in the HTML.
				const texts = JSON.parse(document.getElementById('start-texts')!.textContent) as Record<
					string,
					{ lab: string }
				>;
				const lesson = searchParams.get('lesson') ?? '';
				const full = new URL('./', frameUrl);
				full.hash = isDrill ? '#/drill' : isRemoteLesson(lesson) ? remoteLessonHash(lesson, '') : `#/lesson/${lesson}`;
				for (const [lang, { lab: text }] of Object.entries(texts)) {
					const line = document.createElement('p');
					line.lang = lang;
					const link = document.createElement('a');
					link.href = link.textContent = full.href;
					link.target = '_blank';
					line.append(`${text} `, link);
					document.getElementById('app')!.append(line);
				}
			});
		},
		true
	);
}

/** Adds the CSP nonce to dynamically created <style> elements, such as those of xterm.js. */
function addNonceToStyles(): void {
	const { nonce } = document.currentScript as HTMLScriptElement;
	if (!nonce) return;
	const create = document.createElement.bind(document);
	document.createElement = (tag: string, options?: ElementCreationOptions) => {
		const element = create(tag, options);
		if (element instanceof HTMLStyleElement) element.nonce = nonce;
		return element;
	};
}

/** Points links to other lessons and pages at the full site, because a frame only shows one lesson. */
function redirectLessonLink({ target }: Event): void {
	const link = target instanceof Element && target.closest<HTMLAnchorElement>('a[target=_blank][href^="#/"]');
	if (link) link.href = new URL(`./${link.hash}`, frameUrl).href;
}

setContentSecurityPolicy();
addNonceToStyles();
for (const type of ['pointerdown', 'click', 'contextmenu']) addEventListener(type, redirectLessonLink, true);
const storage =
	searchParams.has('progress') && !isDrill && !searchParams.has('post')
		? createPersistentStorage()
		: createMemoryStorage(withHostSettings(new Map()));
Object.defineProperty(window, 'localStorage', { value: storage });
Object.defineProperty(window, 'sessionStorage', { value: createMemoryStorage(new Map()) });
if (window.origin !== frameUrl.origin) allowWorkers();
// Share one worker between the page's labs where possible. That needs a real origin, and a secure context for Web
// Locks. Fire drills get their own worker, because they would block the other labs.
if (!isDrill && window.origin !== 'null' && isSecureContext) shareWorker(searchParams.get('page') ?? '');
if (document.documentElement.dataset['embed'] === 'figure') prepareStill();
else reportLoadErrors();
