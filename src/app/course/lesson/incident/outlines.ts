// Locates the objects of a debrief's labels in the diagram, and positions an outline and a badge on each.
import type { ClusterView } from '../../../../core/view/cluster.ts';
import type { Tag } from './tags.ts';

/** Returns the diagram elements that represent a label's network, node or service. */
export function marksOf({ kind, name }: Tag, diagram: Element, cluster: ClusterView): Element[] {
	const all = (selector: string): Element[] => [...diagram.querySelectorAll(selector)];
	if (kind === 'network') return all(`[data-network="${CSS.escape(name)}"]`);
	if (kind === 'node')
		return all(`:is([data-mark^=node], [data-mark^=manager], [data-mark^=worker])[data-machine="${CSS.escape(name)}"]`);
	const store = cluster.bestStore();
	const id = [...(store?.services.values() ?? [])].find((service) => service.name === name)?.id;
	const own = all(`[data-mark="service ${id}"]`);
	// Fall back to the service's tasks, because the ingress diagram doesn't draw services.
	return own.length > 0
		? own
		: all('[data-task]').filter((mark) => store?.tasks.get(mark.getAttribute('data-task')!)?.serviceId === id);
}

/** Returns true if any of the elements contains `text`, ignoring whitespace. */
export function isShown(text: string, marks: readonly Element[]): boolean {
	const bare = (some: string): string => some.replace(/\s/g, '');
	return marks.some((mark) => bare(mark.textContent).includes(bare(text)));
}

/** The geometry of an outline and its badge, in viewport coordinates. */
export interface Outline {
	box: { x: number; y: number; width: number; height: number };
	/** The badge's centre. */
	badge: { x: number; y: number };
}

export const BADGE_RADIUS = 8;

/** Returns the bounding boxes of all lines of text in a diagram. */
export function textBoxesIn(diagram: Element): DOMRect[] {
	const walker = document.createTreeWalker(diagram, NodeFilter.SHOW_TEXT);
	const range = document.createRange();
	const boxes: DOMRect[] = [];
	while (walker.nextNode()) {
		range.selectNode(walker.currentNode);
		boxes.push(...range.getClientRects());
	}
	return boxes;
}

/**
 * Computes an outline around the visible part of an element, placing the badge where it covers the least text. Returns
 * undefined if the element is scrolled out of view.
 */
export function outlineOf(mark: Element, frame: DOMRect, texts: readonly DOMRect[]): Outline | undefined {
	// Measure only a card's body, because its ports stick out in the App diagram.
	const shape = (mark.matches('[data-box]') ? mark.querySelector('.body')! : mark).getBoundingClientRect();
	// Add a margin around boxes, so that their status border stays visible. Rows have no space for a vertical margin.
	const isRow = mark instanceof HTMLElement || shape.height < 4 * BADGE_RADIUS;
	const [marginX, marginY] = isRow ? [4, 0] : [2.5, 2.5];
	const [left, right] = [Math.max(shape.left - marginX, frame.left), Math.min(shape.right + marginX, frame.right)];
	const [top, bottom] = [Math.max(shape.top - marginY, frame.top), Math.min(shape.bottom + marginY, frame.bottom)];
	if (right - left < BADGE_RADIUS || bottom - top < BADGE_RADIUS) return undefined;
	const overlap = (centre: number, from: number, to: number): number =>
		Math.max(0, Math.min(centre + BADGE_RADIUS, to) - Math.max(centre - BADGE_RADIUS, from));
	const shared = ({ x, y }: Outline['badge'], box: DOMRect): number =>
		Math.round(overlap(x, box.left, box.right) * overlap(y, box.top, box.bottom));
	const cost = (place: Outline['badge']): number =>
		texts.reduce((sum, text) => sum + shared(place, text), 0) - shared(place, frame);
	// Avoid placing badges at corners or between rows, where they could be mistaken for a neighbour's badge.
	const ends = [right + BADGE_RADIUS, left - BADGE_RADIUS].map((x) => ({ x, y: (top + bottom) / 2 }));
	const edges = [bottom - 3, top + 3, bottom + 3, top - 3].flatMap((y) =>
		[right - 2 * BADGE_RADIUS, (left + right) / 2, left + 2 * BADGE_RADIUS].map((x) => ({ x, y }))
	);
	const places = isRow ? [...ends, ...edges] : [...edges, ...ends];
	return {
		box: { x: left, y: top, width: right - left, height: bottom - top },
		badge: places.reduce((best, place) => (cost(place) < cost(best) ? place : best))
	};
}
