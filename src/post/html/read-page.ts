// Converts a page's DOM into a list of paragraphs, code blocks and hints for `planPost`.
import type { PostPart } from '../post-types.ts';
import { codeBlocksIn, codeFor } from './code-blocks.ts';
import { isControl, isElement, isText } from './nodes.ts';

const HINT = 'data-swarmlab';
const INLINE = /^(?:a|abbr|b|cite|del|em|font|i|img|ins|mark|q|s|samp|small|span|strong|sub|sup|time|u|var|wbr)$/;
/** Selects elements to ignore: navigation, heading anchors, a highlighter's hidden copy of the code, and other labs. */
const NOT_THE_POST = 'nav, a.anchor[hidden], .headerlink, .enlighter-origin, swarm-lab:not([post])';

export interface PagePart {
	part: PostPart;
	/** The part's DOM element. For a code block, this is its outermost wrapper. */
	element: Element;
}

export function readPage(root: Element): PagePart[] {
	const blocks = new Map(codeBlocksIn(root).map(({ element, ...code }) => [element, code]));
	const figures = new Set([...root.querySelectorAll('swarm-lab[figure][for]')].map((lab) => codeFor(lab)?.element));
	const parts: PagePart[] = [];
	let prose = '';

	function endText(element: Element): void {
		const text = prose
			.replace(/ +/g, ' ')
			.replace(/ ?\n ?/g, '\n')
			.trim();
		if (text) parts.push({ part: { type: 'text', text }, element });
		prose = '';
	}

	function addHint(element: Element): void {
		const text = element.getAttribute(HINT);
		if (text !== null) parts.push({ part: { type: 'hint', text }, element });
	}

	function visit(node: Node, isInRow: boolean): void {
		if (isText(node))
			prose += node.data
				.replace(/\r\n?/g, '\n')
				.replace(/[\t\u00a0\u200b]/g, ' ')
				.replaceAll('\n', isInRow ? ' ' : '\n');
		if (!isElement(node) || node.matches(NOT_THE_POST) || figures.has(node)) return;
		const tag = node.localName;
		const code = blocks.get(node);
		const isApart = code !== undefined || !(isInRow || INLINE.test(tag) || /^(?:br|code|kbd|tt)$/.test(tag));
		if (isApart) endText(node.parentElement ?? node);
		addHint(node);
		if (code) {
			for (const inner of node.querySelectorAll(`[${HINT}]`)) addHint(inner);
			parts.push({ part: { type: 'code', ...code }, element: node });
		} else if (tag === 'br') prose += '\n';
		else if (/^(?:code|kbd|tt)$/.test(tag)) prose += `\`${node.textContent}\``;
		else if (!isControl(node)) {
			if (/^t[dh]$/.test(tag) && node.previousElementSibling) prose += ' | ';
			for (const child of node.childNodes) visit(child, isInRow || tag === 'tr');
			if (isApart) endText(node);
		}
	}

	visit(root, false);
	endText(root);
	return parts;
}

/**
 * Returns the element that contains the post, excluding reader comments and sidebars.
 * @param selector the author's selector, or '' to detect the element. The result is null if the selector is invalid or
 * matches nothing.
 * @param tag the `<swarm-lab post>` element, if any
 */
export function postRoot(document: Document, selector: string, tag?: Element | null): Element | null {
	// Treat "true" as no selector, because that's how JSX renders an attribute without a value.
	if (selector !== '' && selector !== 'true')
		try {
			return tag?.closest(selector) ?? document.querySelector(selector);
		} catch {
			return null;
		}
	const own = tag?.closest('article');
	if (own) return own;
	const candidates = [...document.querySelectorAll('article'), ...document.querySelectorAll('main')];
	// Reader comments can also be <article> elements, so choose the element that contains the first code block.
	const [first] = codeBlocksIn(document.querySelector('main') ?? document.body);
	return candidates.find((element) => first && element.contains(first.element)) ?? document.body;
}
