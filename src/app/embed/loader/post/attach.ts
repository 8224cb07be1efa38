// Inserts a code block's button bar into the host page, after the block in tab order, without breaking the page's CSS
// or framework.
import { sheetOf } from './widget.ts';

const SLOT = sheetOf('slot{all:inherit;display:contents}');
/** Moves a wrapper's overflow clipping to its slot, so that the button bar isn't clipped. */
const CLIPPING_SLOT = sheetOf(
	':host{overflow:visible!important;min-width:0}slot{display:block;overflow:hidden;box-sizing:inherit;border-radius:inherit}'
);
/** Selects the elements in which React and Vue sites mount their apps. */
const APP_ROOTS = '#app,#root,#__docusaurus,#__next,#___gatsby,#__nuxt,html:has(script[src*="/_next/"])';
/** How long to wait for hydration after the page has loaded. After that, we assume that the page is static. */
const HYDRATION_MS = 3000;

const shadowRoots = new WeakMap<Element, ShadowRoot>();
let loadedAt: number | undefined;

/** Inserts the button bar next to its code block. Returns false if the page has to hydrate first. */
export function attach(bar: HTMLElement, block: Element): boolean {
	const shadow = shadowOf(block);
	if (shadow) {
		shadow.append(bar);
		return true;
	}
	if (awaitsHydration(block)) return false;
	bar.remove();
	const next = block.nextElementSibling;
	const before = styleFingerprint(block, next);
	const places = [(): void => block.after(bar)];
	if (!clips(block)) places.unshift(() => block.append(bar));
	if (next?.matches('p,div,blockquote,pre,figure,ul,ol,h2,h3,h4') && !clips(next)) places.push(() => next.prepend(bar));
	places.push(() => block.before(bar));
	// A new element can change what `pre + p` or `:last-child` matches, so use the first position that leaves the styles
	// unchanged.
	for (const place of places) {
		place();
		if (styleFingerprint(block, next) === before) return true;
	}
	places[0]!();
	return true;
}

/** True if the element cuts off its absolutely positioned children. */
export function clips(element: Element): boolean {
	const { overflowY, position, transform, filter, contain } = getComputedStyle(element);
	const isContainingBlock = position !== 'static' || [transform, filter, contain].some((value) => value !== 'none');
	return overflowY !== 'visible' && isContainingBlock;
}

/**
 * Returns a shadow root on the block's wrapper, or undefined if the wrapper can't have one. Content in a shadow root is
 * invisible to the page's selectors and framework.
 */
function shadowOf(block: Element): ShadowRoot | undefined {
	let shadow = shadowRoots.get(block);
	if (block.localName !== 'div' || (block.shadowRoot && !shadow)) return undefined;
	const isClipping = clips(block);
	if (isClipping && !leavesScrollingToCode(block)) return undefined;
	if (!shadow) {
		shadow = block.attachShadow({ mode: 'open' });
		shadow.adoptedStyleSheets = [SLOT];
		shadow.append(document.createElement('slot'));
		shadowRoots.set(block, shadow);
	}
	if (isClipping) shadow.adoptedStyleSheets = [CLIPPING_SLOT];
	return shadow;
}

function leavesScrollingToCode(block: Element): boolean {
	const { display, maxHeight } = getComputedStyle(block);
	return (
		/^(block|none)$/.test(display) &&
		maxHeight === 'none' &&
		block.scrollHeight <= block.clientHeight &&
		!block.querySelector('table') &&
		[...block.querySelectorAll('pre,code')].some((code) => /auto|scroll/.test(getComputedStyle(code).overflowX))
	);
}

function awaitsHydration(block: Element): boolean {
	const app = block.closest(APP_ROOTS);
	if (!app || '__vue_app__' in app || '__vue__' in app) return false;
	for (let at: Element | null = block; at && at !== app; at = at.parentElement)
		if (Object.keys(at).some((key) => key.startsWith('__reactFiber'))) return false;
	if (document.readyState !== 'complete') return true;
	loadedAt ??= performance.now();
	return performance.now() - loadedAt < HYDRATION_MS;
}

/**
 * Serialises the heights and main styles of a block and its next sibling, to detect whether inserting the bar changed
 * them.
 */
function styleFingerprint(block: Element, next: Element | null): string {
	return [block, block.querySelector('code'), next]
		.map((element) => {
			if (!element) return '';
			const { display, margin, padding, borderWidth, borderRadius, color, background, font, textIndent } =
				getComputedStyle(element);
			return [
				element.clientHeight,
				display,
				margin,
				padding,
				borderWidth,
				borderRadius,
				color,
				background,
				font,
				textIndent
			].join();
		})
		.join();
}
