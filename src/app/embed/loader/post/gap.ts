// Finds space for a button bar between a code block's last line and the following content. Coordinates are viewport
// pixels.

const HEIGHT = { most: 28, comfortable: 22, least: 16 };
/** Blank pixels at the top of a line box, above the glyphs. */
const ABOVE_LETTERS = 4;
const INDENT = 10;
/** Selects the elements that a bar mustn't cover, besides text. */
const CONTENT = 'img,svg,video,canvas,iframe,input,swarm-lab';

export interface Gap {
	block: DOMRect;
	radius: string;
	row: DOMRect;
	/** True if the gap is too small for the bar. The bar is then right-aligned, where it's least likely to cover text. */
	isTight: boolean;
	/** True if the bar is below the block, in a margin that leaves little height for a button's rim. */
	isLow: boolean;
}

/** Returns false for hidden elements, such as those in an inactive tab or a closed <details>. */
export const isShown = (element: Element): boolean => element.checkVisibility();

export function measureGap(element: Element): Gap | undefined {
	if (!isShown(element)) return undefined;
	const code = [...element.querySelectorAll('pre')].findLast(isShown) ?? element;
	const block = element.getBoundingClientRect();
	// Stay below any caption or copy button under the code.
	const buttons = [...element.querySelectorAll('button')]
		.map((button) => button.getBoundingClientRect())
		.filter(({ width, left }) => width > 0 && left < block.left + block.width / 2);
	const lines = [code, element].map((box) => lastLineBottom(box) ?? block.bottom);
	const ceiling = Math.min(Math.max(...lines, ...buttons.map(({ bottom }) => bottom)), block.bottom);
	let floor = Math.min(nextContentTop(element, block, CONTENT), clipBottom(element, block));
	let top = ceiling;
	for (const scroller of [element, ...element.querySelectorAll('pre,code,table,div:has(pre)')]) {
		if (scroller.scrollWidth <= scroller.clientWidth || !/auto|scroll/.test(getComputedStyle(scroller).overflowX))
			continue;
		const { bottom, height } = scroller.getBoundingClientRect();
		// The bar may cover an overlay scrollbar if space is short, because such scrollbars only appear while scrolling.
		const isOverlay = height - scroller.clientHeight - 2 * scroller.clientTop < 2;
		const edge = Math.min(bottom, block.bottom);
		top = Math.max(top, isOverlay ? Math.min(edge, floor - HEIGHT.comfortable) : edge);
	}
	// The bar only reaches into the padding of this code block or the next if the margin between them is too small.
	const marginEnd = Math.min(floor, nextContentTop(element, block, 'pre'));
	const isBelow = Math.round(marginEnd - block.bottom) >= HEIGHT.least;
	if (isBelow) [top, floor] = [block.bottom, marginEnd];
	const space = floor - top;
	const height = Math.floor(
		Math.max(HEIGHT.least, Math.min(space, HEIGHT.comfortable), Math.min(space - 4, HEIGHT.most))
	);
	const isTight = space < HEIGHT.least - ABOVE_LETTERS;
	// Place the bar just below the block if it fits, and otherwise centre it in the gap.
	const y = Math.min(block.bottom + 4, isTight ? floor - height : top + Math.max(0, space - height) / 2);
	const left = Math.max(block.left, 0) + INDENT;
	const right = Math.min(block.right, document.documentElement.clientWidth) - INDENT;
	const radii = [element, code].map((box) => getComputedStyle(box).borderRadius);
	return {
		block,
		radius: radii.find((radius) => radius !== '0px') ?? '',
		row: new DOMRect(left, y, right - left, height),
		isTight,
		isLow: isBelow && height < HEIGHT.comfortable
	};
}

/** Returns the rectangles of a text node's lines, excluding trailing whitespace. */
function linesOf(text: Text): DOMRect[] {
	const range = new Range();
	range.setStart(text, 0);
	range.setEnd(text, text.data.trimEnd().length);
	return range.collapsed ? [] : [...range.getClientRects()];
}

function lastLineBottom(code: Element): number | undefined {
	const walker = document.createTreeWalker(
		code.querySelector(':scope > code:last-of-type') ?? code,
		NodeFilter.SHOW_TEXT
	);
	for (let text = walker.lastChild(); text; text = walker.previousNode()) {
		const line = text instanceof Text && !text.parentElement!.closest('button') && linesOf(text).at(-1);
		if (line) return line.bottom;
	}
	return undefined;
}

/** Returns the top edge of the first text below the block, or of the first element there that matches `boxes`. */
function nextContentTop(element: Element, block: DOMRect, boxes: string): number {
	const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT | NodeFilter.SHOW_ELEMENT);
	walker.currentNode = element;
	while (walker.lastChild());
	for (let node = walker.nextNode(); node; node = walker.nextNode()) {
		const owner = node instanceof Element ? node : node.parentElement!;
		const isBox = owner.matches(boxes);
		const box = node instanceof Text ? linesOf(node)[0] : isBox && owner.getClientRects()[0];
		// Ignore content near the right edge, such as the next block's corner label.
		if (box && box.bottom > block.bottom && box.left < block.right - 80 && isShown(owner)) return box.top;
	}
	return Infinity;
}

/** Returns the bottom edge of the nearest ancestor that clips its content, such as a tab container. */
function clipBottom(element: Element, block: DOMRect): number {
	for (let at = element.parentElement; at && at !== document.body; at = at.parentElement) {
		if (getComputedStyle(at).overflowY === 'visible') continue;
		return Math.max(block.bottom, at.getBoundingClientRect().top - at.scrollTop + at.scrollHeight);
	}
	return Infinity;
}
