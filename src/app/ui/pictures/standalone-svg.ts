import { notesBelow } from './notes-below.ts';
import { cloneWithStyles, plainValue, svgElement } from './svg-copy.ts';
import { htmlToSvg } from './html-to-svg.ts';

const MARGIN = 12;

/**
 * Serialises a diagram as an SVG document that doesn't depend on the page's styles.
 * @param picture the element that contains the diagram
 * @param notes paragraphs to add below the diagram
 */
export function standaloneSvg(picture: HTMLElement, title: string, notes: readonly string[] = []): string {
	const { svg, box } = drawingOf(picture);
	const { texts, bottom } = notesBelow(box, notes, getComputedStyle(picture));
	svg.append(...texts);
	const x = Math.floor(box.x - MARGIN);
	const y = Math.floor(box.y - MARGIN);
	const width = Math.ceil(box.right + MARGIN) - x;
	const height = Math.ceil(bottom + MARGIN) - y;
	return svgText(documentOf(svg, new DOMRect(x, y, width, height), title, backgroundOf(picture)));
}

/**
 * Copies an element and all that's in it into an SVG drawing of the same size.
 * @param rewrite changes each text, for example to mask passwords
 */
export function tracedSvg(element: HTMLElement, title: string, rewrite: (text: string) => string): SVGElement {
	const { x, y, width, height } = element.getBoundingClientRect();
	const svg = svgElement('svg', {}, svgElement('g', { transform: `translate(${-x} ${-y})` }, ...htmlToSvg(element)));
	const texts = document.createTreeWalker(svg, NodeFilter.SHOW_TEXT);
	while (texts.nextNode()) texts.currentNode.nodeValue = rewrite(texts.currentNode.nodeValue!);
	return documentOf(svg, new DOMRect(0, 0, width, Math.round(height)), title, backgroundOf(element));
}

function documentOf(svg: SVGElement, { x, y, width, height }: DOMRect, title: string, fill: string): SVGElement {
	svg.setAttribute('viewBox', `${x} ${y} ${width} ${height}`);
	svg.setAttribute('width', String(width));
	svg.setAttribute('height', String(height));
	svg.setAttribute('role', 'img');
	svg.prepend(svgElement('title', {}, title), svgElement('rect', { x, y, width, height, fill }));
	return svg;
}

/** Serialises a drawing as an SVG document, without the classes and data attributes of the page. */
export function svgText(drawing: SVGElement): string {
	const svg = drawing.cloneNode(true) as SVGElement;
	for (const element of [svg, ...svg.querySelectorAll('*')])
		for (const name of element.getAttributeNames()) if (/^(?:class$|data-)/.test(name)) element.removeAttribute(name);
	return `<?xml version="1.0" encoding="UTF-8"?>\n${new XMLSerializer().serializeToString(svg)}\n`;
}

/** Returns the background colour of an element, or of its nearest ancestor that has one. */
function backgroundOf(element: Element | null): string {
	if (!element) return 'none';
	const { backgroundColor } = getComputedStyle(element);
	return backgroundColor === 'rgba(0, 0, 0, 0)' ? backgroundOf(element.parentElement) : plainValue(backgroundColor);
}

/** Returns an SVG copy of the diagram, and the bounding box of its content. */
function drawingOf(picture: HTMLElement): { svg: SVGElement; box: DOMRect } {
	// A prerendered figure has one SVG for each page width, so pick the visible one.
	const drawing = [...picture.querySelectorAll<SVGSVGElement>('svg[data-drawing]')].find(
		(one) => one.getClientRects().length > 0
	);
	if (drawing) {
		const { x, y, width, height } = drawing.getBBox();
		const [left, top] = [Math.min(0, x), Math.min(0, y)];
		return { svg: cloneWithStyles(drawing), box: new DOMRect(left, top, x + width - left, y + height - top) };
	}
	const { x, y } = picture.getBoundingClientRect();
	const traced = [...picture.children].flatMap(htmlToSvg);
	const svg = svgElement('svg', {}, svgElement('g', { transform: `translate(${-x} ${-y})` }, ...traced));
	return { svg, box: new DOMRect(0, 0, picture.scrollWidth, picture.scrollHeight) };
}
