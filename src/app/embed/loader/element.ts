import { nearestTag } from '../../../core/locale/nearest-tag.ts';
import type { Language } from '../../../core/locale/languages.ts';
import { readCluster } from '../cluster.ts';
import { OPTIONS } from '../options.ts';
import type { Answer, Call, Connect, Hello, News } from '../protocol.ts';
import type { CodeScript } from './code.ts';
import type { FigureScript } from './figure.ts';
import type { InlineScript } from './inline.ts';
import { load, script, site } from './load.ts';
import { OVERRIDES, STYLES } from './styles.ts';
import { nodesOf, type PreviewNode } from './nodes.ts';
import { loadPost, type PanelLink } from './post/link.ts';
import { drawPreview, drawProblem, type Card, type PreviewData } from './preview.ts';
import { languageAt, themeAt } from './host-page.ts';
import { elementOf } from './tree.ts';

type CallOf<Type extends Call['type']> = Omit<Extract<Call, { type: Type }>, 'id' | 'type'>;

/**
 * The `<swarm-lab>` element. Shows a figure, or a preview that becomes a live lab when the reader starts it. Members
 * use `#` instead of `private`, so that the minifier can shorten them.
 */
class SwarmLab extends HTMLElement {
	static readonly observedAttributes = ['lang', 'theme', 'height', 'aspect'];
	/** Resolves when the machines are running. Rejects if the lesson or figure doesn't exist. */
	readonly ready: Promise<void>;
	/** Internal. Only set on the lab inside a post's panel. */
	declare panelLink?: PanelLink;
	#isReady!: (failure?: Promise<never>) => void;
	readonly #root = this.attachShadow({ mode: 'open' });
	readonly #sheet = new CSSStyleSheet();
	readonly #previewSheet = new CSSStyleSheet();
	readonly #box = document.createElement('div');
	#frame: HTMLIFrameElement | undefined;
	/** The iframe's accessible title. */
	#name = 'Swarmlab';
	/** The port to the iframe, or a promise of it until the iframe has connected. */
	#port: Promise<MessagePort> | MessagePort;
	#connect!: (port: MessagePort | Promise<never>) => void;
	readonly #calls = new Map<number, { resolve: (value: unknown) => void; reject: (error: Error) => void }>();
	/**
	 * Arguments of the `play` call, which is queued before any calls from the host page. `#open` fills in the code before
	 * the iframe loads.
	 */
	readonly #play = { code: '' };
	#lastCall = 0;
	#isDrawn = false;
	#hasFailed = false;
	#stopWatching = (): void => {};

	constructor() {
		super();
		this.ready = new Promise((resolve) => (this.#isReady = resolve));
		this.#port = new Promise((resolve) => (this.#connect = resolve));
		this.#sheet.replaceSync(STYLES);
		this.#root.adoptedStyleSheets = [this.#sheet, this.#previewSheet];
	}

	connectedCallback(): void {
		if (this.#isPost) return void this.#addPost();
		this.#stopWatching = watchTheme(this.#applyTheme);
		if (this.#isDrawn) return;
		this.#isDrawn = true;
		this.#box.className = this.#hasCode ? 'box code' : 'box';
		this.#root.append(...(this.#hasCode ? [document.createElement('slot')] : []), this.#box);
		this.#applySize();
		this.#applyTheme();
		if (this.panelLink) this.panelLink.send = this.#call.bind(this);
		if (this.#isFigure || this.panelLink) return this.start();
		void this.#draw();
		const loading = this.#attribute('loading');
		if (loading === 'eager') this.start();
		if (loading !== 'visible') return;
		const observer = new IntersectionObserver(([entry]) => {
			if (!entry!.isIntersecting) return;
			observer.disconnect();
			this.start();
		});
		observer.observe(this);
	}

	async #addPost(): Promise<void> {
		// Render the children, because HTML ignores the slash in `<swarm-lab post />`, so the element may contain the rest
		// of the post.
		this.#root.replaceChildren(document.createElement('slot'));
		const { posts } = await loadPost();
		if (posts) return posts.add(this, (news) => this.#take(news));
		this.#root.append(this.#box);
		this.#fail(site.href);
	}

	disconnectedCallback(): void {
		this.#stopWatching();
	}

	attributeChangedCallback(name: string, old: string | null): void {
		if (!this.#isDrawn) return;
		if (name === 'height' || name === 'aspect') this.#applySize();
		else if (!this.#frame) void this.#draw();
		else if (name === 'lang')
			void (this.#isFigure ? this.#open(this.#frame) : this.#call('setLang', { lang: this.#language }));
		else if (old !== this.#attribute(name)) this.#applyTheme();
	}

	/** Replaces the preview with the live lab. Methods that need the machines call this automatically. */
	start(): void {
		if (this.#isPost) return void loadPost().then(({ posts }) => posts?.start(this));
		if (
			this.#frame ||
			this.#hasFailed ||
			!this.dispatchEvent(new CustomEvent('swarm:start', { bubbles: true, cancelable: true }))
		)
			return;
		const frame = document.createElement('iframe');
		frame.title = this.#name;
		frame.name = new URL(this.#address).search;
		frame.allow = 'clipboard-write; fullscreen';
		frame.referrerPolicy = 'no-referrer';
		frame.style.colorScheme = this.#theme;
		frame.onload = () => {
			frame.style.opacity = '1';
			// The lab inside the iframe draws its own border.
			this.#box.style.border = '0';
			this.#box.classList.add('open');
		};
		this.#frame = frame;
		addEventListener('message', this.#onMessage);
		void this.#open(frame);
		this.#box.append(frame);
		if (this.#hasCode) void this.#call('play', this.#play);
	}

	async #open(frame: HTMLIFrameElement): Promise<void> {
		let address: string | undefined = this.#address;
		if (this.#isFigure)
			address = await (await load<FigureScript>('embed-figure.js')).prepare?.(this, frame, address, this.#size);
		if (this.#hasCode) this.#play.code = (await (await loadCode()).block?.read(this)) ?? '';
		if (!address) {
			const [t] = await loadPreview('_missing', this.#language);
			this.#fail(site.href, t?.noFigure, t?.noFigure && t.open);
		} else if (this.#attribute('isolation') === 'inline')
			void (await load<InlineScript>('embed-inline.js')).fill?.(frame, address);
		else frame.src = address;
	}

	/** Runs a command line, and resolves when it has finished. */
	run(command: string, options: { node?: string } = {}): Promise<unknown> {
		return this.#call('run', { command, ...options });
	}

	/**
	 * Injects a fault.
	 * @param text the arguments of the `fault` command, such as 'stop mgr1'
	 */
	fault(text: string): Promise<unknown> {
		return this.#call('fault', { text });
	}

	/**
	 * Goes to a lesson step.
	 * @param step the step's ID or 1-based number
	 */
	goto(step: string | number): Promise<unknown> {
		return this.#call('goto', { step });
	}

	reset = (): Promise<unknown> => this.#call('reset', {});
	snapshot = (): Promise<unknown> => this.#call('snapshot', {});
	share = (): Promise<unknown> => this.#call('share', {});
	/**
	 * Seeks through the history.
	 * @param by the number of events to move: -1 is the previous event, and 0 returns to the present
	 */
	seek = (by = 0): Promise<unknown> => this.#call('seek', { by });
	undo = (): Promise<unknown> => this.#call('undo', {});

	async #call<Type extends Call['type']>(type: Type, args: CallOf<Type>): Promise<unknown> {
		if (this.#isPost) return (await loadPost()).posts?.send(type, args, this) ?? this.ready;
		this.start();
		const port = await this.#port;
		const id = ++this.#lastCall;
		return new Promise((resolve, reject) => {
			this.#calls.set(id, { resolve, reject });
			port.postMessage({ ...args, type, id });
		});
	}

	/** Opens a message channel when the iframe sends its hello message, which it does on every load. */
	readonly #onMessage = ({ source, origin, data }: MessageEvent<Hello | undefined>): void => {
		const own = this.#frame?.src ? site.origin : self.origin;
		if (!this.#frame || source !== this.#frame.contentWindow || origin !== own) return;
		if (data?.type !== 'swarm-lab:hello') return;
		const { port1, port2 } = new MessageChannel();
		port1.onmessage = ({ data }: MessageEvent<Answer | News>) => this.#take(data);
		this.#frame.contentWindow!.postMessage({ type: 'swarm-lab:connect', v: 1 } satisfies Connect, own, [port2]);
		this.#connect((this.#port = port1));
	};

	#take(message: Answer | News): void {
		if ('id' in message) {
			const call = this.#calls.get(message.id);
			this.#calls.delete(message.id);
			if (message.type === 'result') call?.resolve(message.value);
			else call?.reject(new Error(message.message));
			return;
		}
		this.panelLink?.onNews(message);
		if (message.type === 'ready') this.#isReady();
		// Reject `ready`, but keep the figure's iframe, which displays the errors.
		if (message.type === 'error' && this.#isFigure) this.#reject(message.message);
		const { type, ...detail } = message;
		this.dispatchEvent(new CustomEvent(`swarm:${type}`, { bubbles: true, detail }));
	}

	/** True if the element runs the commands of a code block. Its `for` attribute says which block. */
	get #hasCode(): boolean {
		return this.hasAttribute('for') && !this.#isFigure;
	}

	get #isPost(): boolean {
		return this.hasAttribute('post');
	}

	get #isFigure(): boolean {
		return this.hasAttribute('figure');
	}

	get #language(): string {
		return languageAt(this);
	}

	get #theme(): 'light' | 'dark' {
		const theme = this.#attribute('theme');
		return theme === 'light' || theme === 'dark' ? theme : themeAt(this);
	}

	/** The iframe's URL, with the options in its query. */
	get #address(): string {
		const url = new URL('embed-live.html', site);
		for (const name of OPTIONS) {
			const value = this.#attribute(name);
			if (value !== null) url.searchParams.set(name, value);
		}
		if (this.panelLink) url.searchParams.set('post', this.panelLink.cluster);
		// Identify this page load, to distinguish it from the same page in another tab.
		url.searchParams.set('page', `${performance.timeOrigin}`);
		url.searchParams.set('lang', this.#language);
		url.searchParams.set('theme', this.#theme);
		const style = getComputedStyle(this);
		for (const name of OVERRIDES) {
			const value = style.getPropertyValue(`--swarm-${name}`).trim();
			if (value) url.searchParams.set(name, value);
		}
		return url.href;
	}

	readonly #applyTheme = (): void => {
		const theme = this.#theme;
		const frame = this.#frame;
		this.#box.style.colorScheme = theme;
		if (!frame || frame.style.colorScheme === theme) return;
		frame.style.colorScheme = theme;
		void this.#call('setTheme', { theme });
	};

	/** The `:host` rule that sets the element's size. The host page's CSS can override it. */
	get #size(): CSSStyleDeclaration {
		return (this.#sheet.cssRules[0] as CSSStyleRule).style;
	}

	#applySize(): void {
		const style = this.#size;
		const height = this.#attribute('height') ?? '';
		const aspect = this.#attribute('aspect');
		style.height = aspect || this.#hasCode ? 'auto' : /^\d+$/.test(height) ? `${height}px` : height || '520px';
		style.aspectRatio = aspect ?? '';
	}

	async #draw(): Promise<void> {
		const language = this.#language;
		const lesson = this.#attribute('lesson') ?? '';
		const isRemote = /^https?:/.test(lesson);
		const other = this.hasAttribute('drill') ? 'drill' : 'sandbox';
		const page = `${site.href}#/${lesson ? `${isRemote ? 'from' : 'lesson'}/${lesson}` : other}`;
		const code = this.#hasCode && loadCode();
		const [t, data] = await loadPreview(isRemote ? '_elsewhere' : lesson || `_${other}`, language);
		const block = code && (await code).block;
		if (code && !block) return this.#fail(page);
		if (!t || !data) {
			const [texts] = lesson ? await loadPreview('_missing', language) : [];
			return this.#fail(page, texts?.head.split('%s').join(lesson), texts?.open);
		}
		this.#name = t.frame;
		if (this.#frame) this.#frame.title = t.frame;
		// Skip rendering if the lab was started or the language changed while the preview was loading.
		if (this.#frame || language !== this.#language) return;
		this.#previewSheet.replaceSync(data.styles);
		const nodes = lesson || data.nodes[0] ? data.nodes : sandbox(this.#attribute('cluster') ?? '');
		// Labs that share a cluster can't be watched.
		const isWatched = this.matches('[watch]:not([sync])');
		if (this.matches(data.asking)) delete t.picture;
		this.#box.replaceChildren(
			...(block ? [block.draw(this, t)] : drawPreview(t, nodes, page, isWatched).map(elementOf))
		);
		const button = this.#box.querySelector('button')!;
		button.onclick = () => {
			button.disabled = true;
			this.start();
			// Move the focus into the lab, for keyboard users.
			this.#frame?.focus({ preventScroll: true });
		};
	}

	/** Displays an error, emits `swarm:error`, and rejects `ready` and all pending calls. */
	#fail(page: string, message = "Can't load this lab.", open = page): void {
		this.#box.replaceChildren(elementOf(drawProblem(message, page, open)));
		if (this.#hasFailed) return;
		this.#hasFailed = true;
		this.#frame = undefined;
		this.#reject(message);
		this.#connect(this.ready as Promise<never>);
		Promise.resolve(this.#port).catch(() => {});
		this.#take({ type: 'error', message });
	}

	#reject(message: string): void {
		const failure = Promise.reject(new Error(message));
		this.#isReady(failure);
		Promise.all([failure, this.ready]).catch(console.error);
	}

	#attribute(name: string): string | null {
		return this.getAttribute(name);
	}
}

/** Loads a preview and its texts. Returns [] if the site has no preview with that name. */
async function loadPreview(name: string, language: string): Promise<[Card, PreviewData] | []> {
	const { preview } = await load<{ preview?: PreviewData }>(`embed/${encodeURIComponent(name)}.js`);
	if (!preview) return [];
	const offered = Object.keys(preview.texts) as Language[];
	return [preview.texts[nearestTag([language, ...navigator.languages], offered) ?? offered[0]!], preview];
}

let codeScript: Promise<CodeScript> | undefined;
const loadCode = (): Promise<CodeScript> => (codeScript ??= load('embed-code.js'));

function sandbox(cluster: string): PreviewNode[] {
	const { managers, workers } = readCluster(cluster);
	const named = (role: 'manager' | 'worker', start: string, count: number) =>
		Array.from({ length: count }, (_, i) => ({ name: `${start}${i + 1}`, role }));
	return nodesOf([...named('manager', 'mgr', managers), ...named('worker', 'wrk', workers)], true);
}

/** Calls `apply` whenever the host page's theme may have changed. Returns a function that stops watching. */
function watchTheme(apply: () => void): () => void {
	const query = matchMedia('(prefers-color-scheme:dark)');
	query.addEventListener('change', apply);
	// An animated background only has its final colour when the transition ends.
	addEventListener('transitionend', apply);
	const observer = new MutationObserver(apply);
	for (const element of [document.documentElement, document.body]) observer.observe(element, { attributes: true });
	return () => {
		query.removeEventListener('change', apply);
		removeEventListener('transitionend', apply);
		observer.disconnect();
	};
}

if (!customElements.get('swarm-lab')) customElements.define('swarm-lab', SwarmLab);
if (script.matches('[post],[data-post]')) void loadPost().then(({ posts }) => posts?.add(script));
