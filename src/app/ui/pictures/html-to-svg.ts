import { cloneWithStyles, fontOf, isDisplayed, plainValue, svgElement } from './svg-copy.ts';

/** Interactive and hidden elements, which are omitted from the picture. */
const LEFT_OUT = 'button, input, select, label, fieldset, .visually-hidden';
const SIDES = ['top', 'right', 'bottom', 'left'] as const;

/**
 * Converts rendered HTML to SVG shapes and text. Some diagrams are laid out as HTML, which only browsers can display
 * inside an SVG.
 * @returns elements positioned in viewport coordinates
 */
export function htmlToSvg(element: Element): SVGElement[] {
	if (!isDisplayed(element) || element.matches(LEFT_OUT)) return [];
	const { x, y, width, height } = element.getBoundingClientRect();
	const style = getComputedStyle(element);
	if (element instanceof SVGSVGElement) return [drawingAt(element, new DOMRect(x, y, width, height), style)];
	const content = [...element.childNodes].flatMap((child) => {
		if (child instanceof Text) return linesOf(child).map((line) => textOf(line, style));
		return child instanceof Element ? htmlToSvg(child) : [];
	});
	// Clip a scrolled element to its visible area.
	const viewBox = `${x} ${y} ${width} ${height}`;
	const inView = element.scrollTop > 0 ? [svgElement('svg', { x, y, width, height, viewBox }, ...content)] : content;
	return [...boxOf(new DOMRect(x, y, width, height), style), ...inView, ...markOf(element)];
}

function drawingAt(drawing: SVGSVGElement, { x, y, width, height }: DOMRect, style: CSSStyleDeclaration): SVGElement {
	if (style.rotate === 'none') return svgElement('svg', { x, y, width, height }, cloneWithStyles(drawing));
	const transform = `translate(${x + width / 2} ${y + height / 2}) rotate(${parseFloat(style.rotate)}) translate(${-drawing.clientWidth / 2} ${-drawing.clientHeight / 2})`;
	return svgElement('g', { transform }, cloneWithStyles(drawing));
}

function boxOf(box: DOMRect, style: CSSStyleDeclaration): SVGElement[] {
	const { x, y, width, height, right, bottom } = box;
	const radius = style.borderTopLeftRadius;
	const rx = Math.min(height / 2, parseFloat(radius) * (radius.endsWith('%') ? width / 100 : 1));
	const shapes: SVGElement[] = [];
	if (style.backgroundColor !== 'rgba(0, 0, 0, 0)')
		shapes.push(svgElement('rect', { x, y, width, height, rx, fill: plainValue(style.backgroundColor) }));
	const [, colour, stripe] = /^(.+) ([\d.]+)px 0px 0px 0px inset$/.exec(style.boxShadow) ?? [];
	if (colour && stripe) shapes.push(svgElement('rect', { x, y, width: stripe, height, fill: plainValue(colour) }));
	const borders = SIDES.flatMap((side) => {
		const thickness = parseFloat(style.getPropertyValue(`border-${side}-width`));
		const pen = {
			fill: 'none',
			stroke: plainValue(style.getPropertyValue(`border-${side}-color`)),
			'stroke-width': thickness,
			...(style.getPropertyValue(`border-${side}-style`) === 'dashed' && { 'stroke-dasharray': '4 3' })
		};
		return thickness > 0 ? { side, half: thickness / 2, pen } : [];
	});
	if (borders.length === SIDES.length) {
		const { half, pen } = borders[0]!;
		const inner = { x: x + half, y: y + half, width: width - 2 * half, height: height - 2 * half };
		return [...shapes, svgElement('rect', { ...inner, rx, ...pen })];
	}
	const lines = borders.map(({ side, half, pen }) => {
		const d = {
			top: `M${x} ${y + half}h${width}`,
			right: `M${right - half} ${y}v${height}`,
			bottom: `M${x} ${bottom - half}h${width}`,
			left: `M${x + half} ${y}v${height}`
		}[side];
		return svgElement('path', { d, ...pen });
	});
	return [...shapes, ...lines];
}

/** Converts an element's decorative `::after` box, such as a dot on a line, to SVG. */
function markOf(element: Element): SVGElement[] {
	const style = getComputedStyle(element, '::after');
	if (style.content !== '""' || style.position !== 'absolute') return [];
	const { x, y } = element.getBoundingClientRect();
	const left = x + element.clientLeft + parseFloat(style.left);
	const top = y + element.clientTop + parseFloat(style.top);
	return boxOf(new DOMRect(left, top, parseFloat(style.width), parseFloat(style.height)), style);
}

interface Line {
	text: string;
	box: DOMRect;
}

/** Splits a text node at the line breaks that the browser has chosen. */
function linesOf(text: Text): Line[] {
	const range = new Range();
	const boxFrom = (start: number, end: number): DOMRect => {
		range.setStart(text, start);
		range.setEnd(text, end);
		return range.getBoundingClientRect();
	};
	const lines: { start: number; end: number; top: number }[] = [];
	for (const { index, 0: letter } of text.data.matchAll(/\S/gu)) {
		const end = index + letter.length;
		const { top, height } = boxFrom(index, end);
		const line = lines.at(-1);
		if (line && top < line.top + height / 2) line.end = end;
		else lines.push({ start: index, end, top });
	}
	return lines.map(({ start, end }) => ({
		text: text.data.slice(start, end).replace(/\s+/g, ' ').replaceAll('\u2060', ''),
		box: boxFrom(start, end)
	}));
}

function textOf({ text, box }: Line, style: CSSStyleDeclaration): SVGElement {
	const size = parseFloat(style.fontSize);
	const attributes = {
		x: box.x,
		y: box.y + box.height / 2 + size * 0.35,
		// Fix the text's width, because the viewer's font may be wider.
		textLength: box.width,
		lengthAdjust: 'spacingAndGlyphs',
		fill: plainValue(style.color),
		'font-family': fontOf(style),
		'font-size': size,
		'font-weight': style.fontWeight
	};
	return svgElement('text', attributes, text);
}
