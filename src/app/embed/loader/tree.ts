/** Describes an element as a tag, attributes and children. The build also serialises these trees to files. */
export type Tree = readonly [tag: string, attributes: Readonly<Record<string, string | number>>, ...content: Content[]];
type Content = Tree | string;

/** Creates the DOM element for a tree. Avoids `innerHTML`, so that it works on pages that enforce Trusted Types. */
export const elementOf = (tree: Tree): Element => create(tree, false);

function create([tag, attributes, ...content]: Tree, isInSvg: boolean): Element {
	const isSvg = isInSvg || tag === 'svg';
	const element = isSvg ? document.createElementNS('http://www.w3.org/2000/svg', tag) : document.createElement(tag);
	for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
	element.append(...content.map((part) => (typeof part === 'string' ? part : create(part, isSvg))));
	return element;
}
