import { sheetOf } from './widget.ts';

/**
 * Sizes in pixels for the side dock. It needs a window at least `window` wide, and must leave `text` pixels for the
 * post.
 */
const SIDE = { window: 960, text: 460, least: 400, most: 600, share: 0.36 };
const SHEET = { least: 200, most: 480, share: 0.52 };
/** An upright window's sheet is higher, because it has the diagram above the terminal. */
const UPRIGHT_SHEET = { ...SHEET, share: 0.62 };
/** The height that a button bar needs below its code block, in pixels. */
export const BAR_SPACE = 44;

export interface DockPlacement {
	mode: 'side' | 'sheet';
	/** The dock's width at the side, or its height as a sheet. */
	size: number;
}

/**
 * Reserves space for the dock in the host page. Avoids changing DOM attributes, because the page's framework manages
 * them.
 */
export class DockSpace {
	readonly #rules = sheetOf('');
	readonly #spacer: HTMLElement;
	#overrides: Animation[] = [];

	/** @param spacer an absolutely positioned element, used to extend the page behind the bottom sheet */
	constructor(spacer: HTMLElement) {
		this.#spacer = spacer;
	}

	/** @param text the element that holds the post's text */
	make(text: Element): DockPlacement {
		this.release();
		return this.#makeBeside(text) ?? this.#makeBelow(text);
	}

	release(): void {
		document.adoptedStyleSheets = document.adoptedStyleSheets.filter((sheet) => sheet !== this.#rules);
		for (const override of this.#overrides.splice(0)) override.cancel();
		this.#spacer.hidden = true;
	}

	/**
	 * Tries to fit the dock beside the text, or returns undefined. The page's media queries don't account for the dock,
	 * so we have to apply the layout and measure it.
	 */
	#makeBeside(text: Element): DockPlacement | undefined {
		const width = document.documentElement.clientWidth;
		if (width < SIDE.window) return undefined;
		const needed = Math.min(SIDE.text, text.getBoundingClientRect().width);
		const fixed = fixedIn(document.body).map((element) => ({ element, before: element.getBoundingClientRect() }));
		for (const size of new Set([shareOf(width, SIDE), SIDE.least])) {
			const edge = width - size;
			this.#styleRoot(`position:relative;width:auto!important;margin-right:${size}px!important`);
			for (const { element, before } of fixed) {
				const { left, right } = element.getBoundingClientRect();
				// Skip elements that don't overlap the dock, including off-screen drawers.
				if (right <= edge || left >= width) continue;
				if (before.width > width / 2)
					this.#override(element, { maxWidth: `${edge - left}px`, boxSizing: 'border-box', marginLeft: '0' });
				if (left === before.left && element.getBoundingClientRect().right > edge + 1)
					this.#override(element, { translate: `${-size}px` });
			}
			const after = text.getBoundingClientRect();
			if (
				after.width >= needed &&
				after.left >= 0 &&
				after.right <= edge + 1 &&
				!fixed.some(({ element }) => isSidebarOver(element, text))
			)
				return { mode: 'side', size };
			this.release();
		}
		return undefined;
	}

	#makeBelow(text: Element): DockPlacement {
		const size = shareOf(innerHeight, innerHeight > innerWidth ? UPRIGHT_SHEET : SHEET);
		const scroller = scrollerOf(text);
		this.#styleRoot(`scroll-padding-bottom:${size + BAR_SPACE}px!important`);
		if (scroller === document.scrollingElement) {
			// Use a spacer, because padding doesn't extend pages whose <html> and <body> have `height: 100%`.
			Object.assign(this.#spacer.style, { top: `${scroller.scrollHeight}px`, height: `${size + BAR_SPACE}px` });
			this.#spacer.hidden = false;
		} else this.#override(text, { paddingBottom: `${size + BAR_SPACE}px` });
		return { mode: 'sheet', size };
	}

	#styleRoot(declarations: string): void {
		this.#rules.replaceSync(`@media screen{html{${declarations}}}`);
		document.adoptedStyleSheets = [...document.adoptedStyleSheets, this.#rules];
	}

	#override(element: Element, style: Keyframe): void {
		this.#overrides.push(overrideStyle(element, style));
	}
}

/**
 * Styles an element through a finished animation, which leaves its attributes untouched. Cancel the animation to
 * restore the style.
 */
export const overrideStyle = (element: Element, style: Keyframe): Animation =>
	element.animate([style, style], { fill: 'both' });

/** Calls `change`, then scrolls so that the element's bottom edge stays at the same position on screen. */
export function keepInPlace(element: Element, change: () => void): void {
	const { bottom } = element.getBoundingClientRect();
	change();
	scrollerOf(element).scrollBy({ top: element.getBoundingClientRect().bottom - bottom, behavior: 'instant' });
}

/** Scrolls until a block and its button bar are above a bottom sheet of the given height. */
export function raiseAbove(block: Element, height: number): void {
	const top = block.getBoundingClientRect().bottom + BAR_SPACE - (innerHeight - height);
	if (top > 0) scrollerOf(block).scrollBy({ top, behavior: 'instant' });
}

export function isInView(element: Element): boolean {
	const { top, bottom } = element.getBoundingClientRect();
	return bottom > 0 && top < innerHeight;
}

const shareOf = (whole: number, { least, most, share }: typeof SHEET): number =>
	Math.round(Math.max(least, Math.min(most, whole * share)));

function scrollerOf(element: Element): Element {
	const scrolls = (box: Element): boolean => /auto|scroll/.test(getComputedStyle(box).overflowY);
	const html = document.documentElement;
	for (let at = element.parentElement; at && at !== html; at = at.parentElement) {
		// The body's `overflow` applies to the viewport, unless <html> also sets `overflow`.
		if (at === document.body && getComputedStyle(html).overflowY === 'visible') break;
		if (scrolls(at) && at.clientHeight > innerHeight / 2 && at.scrollHeight > at.clientHeight + 1) return at;
	}
	return document.scrollingElement ?? html;
}

/** Returns the outermost elements with `position: fixed`, such as headers and sidebars. */
function fixedIn(parent: Element): Element[] {
	return [...parent.children].flatMap((child) => {
		if (child.matches('p,pre,svg,table')) return [];
		const { position, display } = getComputedStyle(child);
		return display === 'none' ? [] : position === 'fixed' ? [child] : fixedIn(child);
	});
}

/**
 * Returns true if the element is a sidebar that overlaps the text. That can happen when the dock shrinks the page's
 * margins.
 */
function isSidebarOver(element: Element, text: Element): boolean {
	const side = element.getBoundingClientRect();
	const { left, right } = text.getBoundingClientRect();
	const isSidebar = side.height > 150 && side.width < innerWidth / 2 && !element.contains(text);
	const overlap = Math.min(side.right, right) - Math.max(side.left, left);
	return isSidebar && overlap > 24 && element.checkVisibility({ opacityProperty: true, visibilityProperty: true });
}
