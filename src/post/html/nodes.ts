// DOM helpers that work both in browsers and with Node's DOM libraries, so they avoid `instanceof` and computed styles.

const ELEMENT_NODE = 1;
const TEXT_NODE = 3;

export const isElement = (node: Node): node is Element => node.nodeType === ELEMENT_NODE;

export const isText = (node: Node): node is Text => node.nodeType === TEXT_NODE;

export const classOf = (element: Element): string => element.getAttribute('class') ?? '';

export const isBlank = (node: Node): boolean => !(isElement(node) || isText(node)) || node.textContent.trim() === '';

/** Elements whose text is neither prose nor code. */
export const isControl = ({ localName }: Element): boolean =>
	/^(?:button|noscript|script|select|style|svg|template|textarea)$/i.test(localName);

export function everySibling(node: Node, test: (sibling: Node) => boolean): boolean {
	for (let at = node.previousSibling; at; at = at.previousSibling) if (!test(at)) return false;
	for (let at = node.nextSibling; at; at = at.nextSibling) if (!test(at)) return false;
	return true;
}
