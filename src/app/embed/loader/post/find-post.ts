import { codeFor } from '../../../../post/html/code-blocks.ts';
import { postRoot, readPage } from '../../../../post/html/read-page.ts';
import { planPost } from '../../../../post/plan.ts';
import type { HintProblem, PostBlock, PostCluster } from '../../../../post/post-types.ts';
import { optionOf } from './appearance.ts';

/** A post's plan, with the elements that it was read from. */
export interface FoundPost {
	/** The <swarm-lab> or <script> element that enabled the post. */
	source: Element;
	/** The element that holds the post's text, without sidebars. */
	text: Element;
	cluster: PostCluster;
	/** The runnable code blocks. Each `key` is stable across re-renders. */
	blocks: { key: string; block: PostBlock; element: Element }[];
	problems: HintProblem[];
	/** The author's container selector if it matches no element, otherwise ''. */
	unmatchedSelector: string;
}

export function findPost(source: Element): FoundPost {
	const selector = optionOf(source, 'post')!.trim();
	const root = postRoot(document, selector, source.closest('swarm-lab'));
	const parts = root ? readPage(root) : [];
	const { cluster, blocks, problems } = planPost(parts.map(({ part }) => part));
	const taken = new Set(
		[...document.querySelectorAll('swarm-lab[for]:not([post])')].map((lab) => codeFor(lab)?.element)
	);
	const counts = new Map<string, number>();
	const found = blocks.flatMap((block) => {
		const { part, element } = parts[block.part]!;
		const code = part.text.replace(/\s/g, '');
		return taken.has(element)
			? []
			: [{ key: `${count(counts, code)} ${code}`, block, element: withWrapper(element, root!) }];
	});
	const text = textIn(root ?? document.body, found[0]?.element);
	return { source, text, cluster, blocks: found, problems, unmatchedSelector: root ? '' : selector };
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
