import type { Page } from 'playwright';

/** The result of measuring the labels in the visible diagrams. */
export interface Labels {
	count: number;
	/** Labels that are cut off, or that overlap another one. */
	faults: string[];
}

export async function labelFaults(page: Page): Promise<string[]> {
	return (await labelsIn(page)).faults;
}

/** Measures each label in the diagrams. A label that can be scrolled into view doesn't count as clipped. */
export function labelsIn(page: Page): Promise<Labels> {
	return page.evaluate(() => {
		interface Box {
			left: number;
			right: number;
			top: number;
			bottom: number;
		}
		/** The tolerance for rounding, in pixels. */
		const SLACK = 1;
		/** The fraction of a line box that's empty above and below the letters. */
		const LEADING = 0.2;
		const pictures = [...document.querySelectorAll('#diagram .focus')];
		const faults = new Set<string>();
		const labels: { text: string; owner: Element; picture: Element; box: Box }[] = [];

		const sticksOut = (inner: Box, outer: Box): { x: boolean; y: boolean } => ({
			x: inner.left < outer.left - SLACK || inner.right > outer.right + SLACK,
			y: inner.top < outer.top - SLACK || inner.bottom > outer.bottom + SLACK
		});
		const shared = (a: Box, b: Box): Box => ({
			left: Math.max(a.left, b.left),
			right: Math.min(a.right, b.right),
			top: Math.max(a.top, b.top),
			bottom: Math.min(a.bottom, b.bottom)
		});
		const isEmpty = ({ left, right, top, bottom }: Box): boolean => right - left <= SLACK || bottom - top <= SLACK;

		/** Clips a label's box to the scroll containers inside its diagram. */
		function visiblePart(text: string, box: Box, owner: Element, picture: Element): Box {
			const scrolls = { x: false, y: false };
			for (let around: Element | null = owner; around; around = around.parentElement) {
				if (around instanceof HTMLElement || around instanceof SVGSVGElement) {
					const { overflowX, overflowY, display } = getComputedStyle(around);
					const edges = around.getBoundingClientRect();
					const out = sticksOut(box, edges);
					for (const [axis, overflow] of [['x', overflowX] as const, ['y', overflowY] as const]) {
						if (overflow === 'auto' || overflow === 'scroll') scrolls[axis] = true;
						else if (overflow !== 'visible' && display !== 'contents' && out[axis] && !scrolls[axis])
							faults.add(`cut off: ${text}`);
					}
					if (around !== picture && overflowX !== 'visible') box = shared(box, edges);
				}
				if (around === picture) break;
			}
			return box;
		}

		/** Returns true if a label overflows the rectangle that it starts in. SVG doesn't clip such text. */
		function leavesItsBox(box: Box, owner: Element): boolean {
			const boxes = [...(owner.closest('[data-mark]')?.querySelectorAll(':scope > rect:not(.ring)') ?? [])];
			return boxes.some((rect) => {
				const edges = rect.getBoundingClientRect();
				const isAround = !sticksOut(box, edges).y && edges.width > (box.right - box.left) / 2;
				return isAround && !isEmpty(shared(box, edges)) && sticksOut(box, edges).x;
			});
		}

		for (const picture of pictures) {
			const texts = document.createTreeWalker(picture, NodeFilter.SHOW_TEXT);
			while (texts.nextNode()) {
				const text = texts.currentNode.textContent?.trim() ?? '';
				const parent = texts.currentNode.parentElement!;
				const isHidden =
					parent.closest('title, desc, defs, style, .visually-hidden') !== null ||
					!parent.checkVisibility({ opacityProperty: true, visibilityProperty: true });
				if (text === '' || isHidden) continue;
				if (/\S…|…\S|\w\.\.\./.test(text)) faults.add(`shortened: ${text}`);
				const owner = parent.closest('text') ?? parent;
				const range = document.createRange();
				range.selectNode(texts.currentNode);
				for (const { left, right, top, bottom, height } of range.getClientRects()) {
					const line = { left, right, top: top + height * LEADING, bottom: bottom - height * LEADING };
					if (isEmpty(line)) continue;
					if (owner instanceof SVGElement && leavesItsBox(line, owner)) faults.add(`wider than its box: ${text}`);
					labels.push({ text, owner, picture, box: visiblePart(text, line, owner, picture) });
				}
			}
		}

		for (const [i, a] of labels.entries()) {
			for (const b of labels.slice(i + 1)) {
				if (a.owner !== b.owner && a.picture === b.picture && !isEmpty(shared(a.box, b.box)))
					faults.add(`overlap: ${a.text} | ${b.text}`);
			}
		}
		return { count: labels.length, faults: [...faults] };
	});
}
