import { codeFor } from '../../../../post/html/code-blocks.ts';
import { findPosts, HEADINGS, type PostPlace } from '../../../../post/html/find-posts.ts';
import { readPage, type PagePart } from '../../../../post/html/read-page.ts';
import { planPost } from '../../../../post/plan.ts';
import type { HintProblem, PostBlock, PostCluster, PostPlan } from '../../../../post/post-types.ts';
import { isStartOf, pageName, seriesOf, type Series } from '../../../../post/series.ts';
import { shortChecksum } from '../../../storage/checksum.ts';
import type { PostIdentity } from './post-identity.ts';

/** A post, with the elements that it was read from. */
export interface FoundPost {
	/** The <swarm-lab> or <script> element that enabled the post. */
	source: Element;
	/** The element that holds the post's text, without sidebars. */
	text: Element;
	/** Identifies the post within its site. */
	name: string;
	identity: PostIdentity;
	series: Series | undefined;
	/** True if the post is on the page that its series is named after. */
	isFirstPage: boolean;
	/** The language that the text is written in, or '' if its script doesn't tell. */
	language: string;
	/** Plans the post by itself, or to continue a cluster. */
	plan: (earlier?: PostCluster) => PagePlan;
	/** The author's container selector if it matches no element, otherwise ''. */
	unmatchedSelector: string;
}

export interface PagePlan {
	cluster: PostCluster;
	blocks: PlannedBlock[];
	problems: HintProblem[];
}

/** A runnable code block. Its keys are stable across re-renders, and across edits to the rest of the post. */
export interface PlannedBlock {
	key: string;
	setupKey: string;
	block: PostBlock;
	element: Element;
}

const FETCH_TIMEOUT_MS = 10_000;

export function findPagePosts(sources: readonly Element[]): FoundPost[] {
	const places = findPosts(sources);
	const page = pageName(location.href);
	const keyOf = createKeys();
	// Tell a page's posts apart by their titles, because their positions change with every new post.
	const titleOf = ({ root }: PostPlace): string =>
		((root?.closest('article') ?? root)?.querySelector(HEADINGS) ?? root)?.textContent ?? '';
	return places.map((place) => readPost(place, places.length > 1 ? `${page} ${keyOf(titleOf(place))}` : page));
}

/** Downloads and plans a series' first page. Returns undefined if that's blocked, or if its HTML has no commands. */
export async function fetchFirstPage(address: string): Promise<PagePlan | undefined> {
	try {
		const response = await fetch(address, { mode: 'same-origin', signal: AbortSignal.timeout(FETCH_TIMEOUT_MS) });
		const page = new DOMParser().parseFromString(await response.text(), 'text/html');
		const [place] = findPosts([...page.querySelectorAll('swarm-lab[post],script[post],script[data-post]')]);
		const plan = response.ok && place ? readPost(place, '').plan() : undefined;
		return plan?.blocks.length ? plan : undefined;
	} catch {
		return undefined;
	}
}

function readPost({ source, selector, root }: PostPlace, name: string): FoundPost {
	const parts = root ? readPage(root) : [];
	const contents = parts.map(({ part }) => part);
	const series = seriesOf(source);
	const own = withElements(planPost(contents, undefined, series !== undefined), parts, root);
	return {
		source,
		text: textIn(root ?? document.body, own.blocks[0]?.element),
		name,
		identity: identityOf(root, own),
		isFirstPage: isStartOf(series, name, location.href),
		series,
		language: languageOf(parts),
		plan: (earlier) => (earlier ? withElements(planPost(contents, earlier), parts, root) : own),
		unmatchedSelector: root ? '' : selector
	};
}

function identityOf(root: Element | null, { blocks }: PagePlan): PostIdentity {
	const address = location.search + (document.querySelector(':target') ? '' : location.hash);
	const canonical = document.querySelector('link[rel=canonical]')?.getAttribute('href');
	// The first heading may be the site's. Themes add signs such as # to headings later.
	const titles = [...(root?.querySelectorAll(HEADINGS) ?? [])]
		.slice(0, 2)
		.map((one) => one.textContent.match(/[\p{L}\d]+/gu));
	return {
		address: address && shortChecksum(address),
		content: shortChecksum([canonical, titles, blocks.map(({ key }) => key)].join())
	};
}

function withElements(
	{ cluster, blocks, problems }: PostPlan,
	parts: readonly PagePart[],
	root: Element | null
): PagePlan {
	const taken = new Set(
		[...(root?.ownerDocument ?? document).querySelectorAll('swarm-lab[for]:not([post])')].map(
			(lab) => codeFor(lab)?.element
		)
	);
	const [keyOf, setupKeyOf] = [createKeys(), createKeys()];
	const found = blocks.flatMap((block) => {
		const { part, element } = parts[block.part]!;
		if (taken.has(element) || !element.parentElement) return [];
		const setupKey = setupKeyOf(block.setup.map(({ text }) => text).join());
		return [{ key: keyOf(part.text), setupKey, block, element: withWrapper(element, root!) }];
	});
	return { cluster, blocks: found, problems };
}

/** Returns a function that gives each text a short key. Repeated texts are numbered. */
function createKeys(): (text: string) => string {
	const counts = new Map<string, number>();
	return (text) => {
		const checksum = shortChecksum(text.replace(/\s/g, ''));
		return `${count(counts, checksum)} ${checksum}`;
	};
}

/** Recognises Chinese: more Han characters than Latin words, and hardly any Japanese kana. */
function languageOf(parts: readonly PagePart[]): string {
	const prose = parts.map(({ part }) => (part.type === 'text' ? part.text : '')).join(' ');
	const countOf = (pattern: RegExp): number => prose.match(pattern)?.length ?? 0;
	return countOf(/\p{sc=Han}/gu) > countOf(/[a-z]+/gi) + 10 * countOf(/\p{sc=Hiragana}/gu) ? 'zh' : '';
}

/** Returns the block's parent if that's a <div> containing only the block and buttons. Otherwise returns the block. */
function withWrapper(block: Element, root: Element): Element {
	const parent = block.parentElement!;
	const others = [...parent.childNodes].filter((node) => node !== block && node.nodeName !== 'SWARM-LAB-RUN');
	const isWrapper =
		parent !== root &&
		parent.localName === 'div' &&
		getComputedStyle(parent).display !== 'contents' &&
		others.every((node) => (node instanceof Element ? node.localName === 'button' : !node.textContent?.trim()));
	return isWrapper && block.localName !== 'div' ? parent : block;
}

/** Finds the post's main text container: the ancestor of `block` with the most <p> children. */
function textIn(root: Element, block: Element = root): Element {
	const counts = new Map<Element, number>([[root, 0]]);
	for (const paragraph of root.querySelectorAll(':not(swarm-lab) > p')) count(counts, paragraph.parentElement!);
	return [...counts].filter(([element]) => element.contains(block)).sort((a, b) => b[1] - a[1])[0]![0];
}

/** Increments the count for `key`, and returns the new count. */
function count<Key>(counts: Map<Key, number>, key: Key): number {
	return counts.set(key, (counts.get(key) ?? 0) + 1).get(key)!;
}
