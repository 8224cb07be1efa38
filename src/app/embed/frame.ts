/**
 * Runs in an embedded lesson before anything else of its page does (site/embed-files.ts puts it there). It gives the page
 * what it expects from a browser, also where the frame is a sandbox without an origin of its own.
 */
import { preferredLanguage } from '../../core/locale/languages.ts';
import { remoteLessonHash, isRemoteLesson } from '../page/routing/remote-lesson.ts';
import { asked } from './asked.ts';
import { prepareStill } from './figure/first-paint.ts';
import { shareWorker } from './one-worker.ts';
import { setPolicy } from './policy.ts';

const { searchParams } = asked;
const isDrill = searchParams.has('drill') && !searchParams.get('lesson');

/**
 * Takes the place of the browser's storage. A frame keeps nothing on the reader's computer, whether or not it's allowed to,
 * unless the author of the page around it has asked for progress.
 * @param changed called after each change
 */
function createMemory(texts: Map<string, string>, changed: () => void = () => {}): Storage {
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

/** What the frame keeps if it's asked to: each lesson of each version of the site by itself, apart from the site's own pages. */
function createKept(): Storage {
	const key = `swarm-lab ${new URL('.', asked).pathname} ${searchParams.get('lesson') ?? ''}`;
	try {
		const box = window.localStorage;
		const texts = new Map(JSON.parse(box.getItem(key) ?? '[]') as [string, string][]);
		return createMemory(texts, () => {
			try {
				box.setItem(key, JSON.stringify([...texts]));
			} catch {
				// It's full. Everything else goes on.
			}
		});
	} catch {
		// The browser forbids it here.
		return createMemory(new Map());
	}
}

/** Language and theme are chosen by the page around the frame. The page inside finds them where it keeps the reader's choice. */
function passOnChoices(storage: Storage): void {
	const [lang, theme] = [searchParams.get('lang'), searchParams.get('theme')];
	if (lang) storage.setItem('swarmlab.language', JSON.stringify(preferredLanguage([lang, ...navigator.languages])));
	if (theme) storage.setItem('swarmlab.theme', JSON.stringify(theme));
}

/**
 * Without the site's origin, a page can only start workers from its own blobs. Chromium refuses modules there, but not `import()`.
 * What's sent to the worker before its module is there has to wait.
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
		// All labs have to name the same script, so it belongs to the page that they're a part of.
		const { customElements } = parent;
		const element = customElements.get('swarm-lab') as { workers?: Record<string, string> } | undefined;
		const scripts = element ? (element.workers ??= {}) : {};
		scripts[String(url)] ??= scriptFor(url, parent as typeof window);
		return new RealShared(scripts[String(url)]!, named(options));
	} as unknown as typeof SharedWorker;
}

/** Until the page has started, nobody else could say that it can't. */
function explainFailure(): void {
	addEventListener(
		'error',
		({ target }) => {
			const place = document.getElementById('app');
			if (!(target instanceof HTMLScriptElement || target instanceof HTMLLinkElement) || place?.childElementCount)
				return;
			if (window.origin !== asked.origin)
				console.error(
					`swarmlab: this frame doesn't have the origin ${asked.origin}, so the files there need the header "Access-Control-Allow-Origin: *".`
				);
			document.addEventListener('DOMContentLoaded', () => {
				// build/start-texts.ts has put them there.
				const texts = JSON.parse(document.getElementById('start-texts')!.textContent) as Record<
					string,
					{ lab: string }
				>;
				const lesson = searchParams.get('lesson') ?? '';
				const full = new URL('./', asked);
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

/** A page's policy may only allow styles that have its nonce. Terminals make some of their own. */
function signStyles(): void {
	const { nonce } = document.currentScript as HTMLScriptElement;
	if (!nonce) return;
	const create = document.createElement.bind(document);
	document.createElement = (tag: string, options?: ElementCreationOptions) => {
		const element = create(tag, options);
		if (element instanceof HTMLStyleElement) element.nonce = nonce;
		return element;
	};
}

/** A frame only shows its own lesson, so links to other lessons lead to the full site. */
function redirectLessonLink({ target }: Event): void {
	const link = target instanceof Element && target.closest<HTMLAnchorElement>('a[target=_blank][href^="#/lesson/"]');
	if (link) link.href = new URL(`./${link.hash}`, asked).href;
}

setPolicy();
signStyles();
for (const type of ['pointerdown', 'click', 'contextmenu']) addEventListener(type, redirectLessonLink, true);
const storage =
	searchParams.has('progress') && !isDrill && !searchParams.has('post') ? createKept() : createMemory(new Map());
passOnChoices(storage);
Object.defineProperty(window, 'localStorage', { value: storage });
Object.defineProperty(window, 'sessionStorage', { value: createMemory(new Map()) });
if (window.origin !== asked.origin) allowWorkers();
// A sandbox without an origin has nothing in common with other frames, and web locks need a safe connection. A drill
// would hold up the other labs.
if (!isDrill && window.origin !== 'null' && isSecureContext) shareWorker(searchParams.get('page') ?? '');
if (document.documentElement.dataset['embed'] === 'figure') prepareStill();
else explainFailure();
