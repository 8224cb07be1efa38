/**
 * Entry point of embed-post.js, which adds Run buttons to a post's code blocks. It's loaded once, and handles
 * client-side navigation.
 */
import type { News } from '../../protocol.ts';
import { whenParsed } from '../parsed.ts';
import { findPost } from './find-post.ts';
import type { PostScript } from './link.ts';
import { LivePost } from './live-post.ts';
import { watchPage } from './watch-page.ts';

const listeners = new WeakMap<Element, (news: News) => void>();
/**
 * URLs of the scripts with `data-post`. They're tracked by URL because a router can reinsert a script without executing
 * it.
 */
const scripts = new Set<string>();
let post: LivePost | undefined;

const parsed = whenParsed();

const watchSource = watchPage({
	onContent: readPost,
	onStyle: () => post?.restyle(),
	onLayout: () => post?.requestLayout()
});

/**
 * Returns the elements that enable the post, with <swarm-lab> elements before scripts. Only the first element's options
 * are used.
 */
const findSources = (): Element[] => [
	...document.querySelectorAll('swarm-lab[post]'),
	...[...document.scripts].filter((script) => scripts.has(script.src) && script.matches('[post],[data-post]'))
];

function readPost(): void {
	if (document.readyState === 'loading') return;
	const [source] = findSources();
	const found = source && findPost(source);
	if (post && !(found && post.matches(found))) {
		post.remove();
		post = undefined;
	}
	if (found) (post ??= new LivePost(emit)).update(found);
}

function emit(news: News): void {
	const [source] = findSources();
	const listener = source && listeners.get(source);
	if (listener) return listener(news);
	const { type, ...detail } = news;
	source?.dispatchEvent(new CustomEvent(`swarm:${type}`, { bubbles: true, detail }));
}

(document.currentScript as PostScript).posts = {
	add(source, onNews) {
		if (onNews) listeners.set(source, onNews);
		if (source instanceof HTMLScriptElement) scripts.add(source.src);
		watchSource(source);
		void parsed.then(() => {
			readPost();
			// Replay the `ready` event for a re-rendered element, so that its `ready` promise resolves.
			if (post?.lab?.readyNews) onNews?.(post.lab.readyNews);
		});
	},
	start: () => void parsed.then(() => post?.start()),
	async send(type, args) {
		await parsed;
		const lab = post?.start();
		if (!lab) throw new Error("This post's lab can't start.");
		return lab.send(type, args);
	}
};
