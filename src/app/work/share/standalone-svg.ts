import { copyOf, svgElement } from './svg-copy.ts';
import { tracedHtml } from './traced-html.ts';

const MARGIN = 12;

/**
 * A diagram as a file of its own, which looks the same without the page's styles.
 * @param picture has it on the page, in light colours
 */
export function standaloneSvg(picture: HTMLElement, title: string): string {
	const { svg, box } = drawingOf(picture);
	const x = Math.floor(box.x - MARGIN);
	const y = Math.floor(box.y - MARGIN);
	const width = Math.ceil(box.right + MARGIN) - x;
	const height = Math.ceil(box.bottom + MARGIN) - y;
	svg.setAttribute('viewBox', `${x} ${y} ${width} ${height}`);
	svg.setAttribute('width', String(width));
	svg.setAttribute('height', String(height));
	svg.setAttribute('role', 'img');
	const fill = getComputedStyle(picture).backgroundColor;
	svg.prepend(svgElement('title', {}, title), svgElement('rect', { x, y, width, height, fill }));
	return `<?xml version="1.0" encoding="UTF-8"?>\n${new XMLSerializer().serializeToString(svg)}\n`;
}

/** @returns also where its content is */
function drawingOf(picture: HTMLElement): { svg: SVGElement; box: DOMRect } {
	const drawing = picture.querySelector<SVGSVGElement>('svg[role="graphics-document"]');
	if (drawing) {
		const { x, y, width, height } = drawing.getBBox();
		const [left, top] = [Math.min(0, x), Math.min(0, y)];
		return { svg: copyOf(drawing), box: new DOMRect(left, top, x + width - left, y + height - top) };
	}
	const { x, y } = picture.getBoundingClientRect();
	const traced = [...picture.children].flatMap(tracedHtml);
	const svg = svgElement('svg', {}, svgElement('g', { transform: `translate(${-x} ${-y})` }, ...traced));
	return { svg, box: new DOMRect(0, 0, picture.scrollWidth, picture.scrollHeight) };
}
