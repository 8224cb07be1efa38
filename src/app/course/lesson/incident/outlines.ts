// Finds a tag's object in whichever diagram is shown, and places an outline and a badge on it.
import type { ClusterView } from '../../../../core/view/cluster.ts';
import type { Tag } from './tags.ts';

/** The marks that stand for a tag's object. */
export function marksOf({ kind, name }: Tag, diagram: Element, cluster: ClusterView): Element[] {
	const all = (selector: string): Element[] => [...diagram.querySelectorAll(selector)];
	if (kind === 'network') return all(`[data-network="${CSS.escape(name)}"]`);
	if (kind === 'node')
		return all(`:is([data-mark^=node], [data-mark^=manager], [data-mark^=worker])[data-machine="${CSS.escape(name)}"]`);
	const store = cluster.bestStore();
	const id = [...(store?.services.values() ?? [])].find((service) => service.name === name)?.id;
	const own = all(`[data-mark="service ${id}"]`);
	// Ingress only draws a service's tasks.
	return own.length > 0
		? own
		: all('[data-task]').filter((mark) => store?.tasks.get(mark.getAttribute('data-task')!)?.serviceId === id);
}

/** Whether one of the marks already shows this text, however it's wrapped. */
export function isShown(text: string, marks: readonly Element[]): boolean {
	const bare = (some: string): string => some.replace(/\s/g, '');
	return marks.some((mark) => bare(mark.textContent).includes(bare(text)));
}

/** In the window's coordinates. */
export interface Outline {
	box: { x: number; y: number; width: number; height: number };
	/** The badge's centre. */
	badge: { x: number; y: number };
}

export const BADGE_RADIUS = 8;

/** The boxes of all lines of text in a diagram. */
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
 * Outlines the visible part of a mark, with the badge where it covers the least text.
 * @returns undefined if the mark is scrolled out of view
 */
export function outlineOf(mark: Element, frame: DOMRect, texts: readonly DOMRect[]): Outline | undefined {
	// The ports of a card in App stick out of its body.
	const shape = (mark.matches('[data-box]') ? mark.querySelector('.body')! : mark).getBoundingClientRect();
	// A box's own border stays visible, because it shows a state. Rows have no room above and below.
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
	// A badge on a corner or between two rows could belong to the neighbour, too.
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
