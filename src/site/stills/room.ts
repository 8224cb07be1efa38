// Finds the room that a figure needs while it plays. Its still keeps that free, so that nothing shrinks or shifts.
import { sum } from 'd3';
import { ClusterView, type SeenEvent } from '../../core/view/cluster.ts';

/** A state that lasts for fewer virtual ms than this is hardly ever drawn. */
const SHORTEST_MS = 20;

/**
 * Replays a figure, and yields each state that it's drawn in. It's the same object each time.
 * @param from when the figure's `play` script began
 */
export function* statesOf(
	events: readonly SeenEvent[],
	from: number
): Generator<{ cluster: ClusterView; now: number }> {
	const cluster = new ClusterView();
	let drawn = -1;
	for (const [i, event] of events.entries()) {
		const now = Math.max(from, events[i - 1]?.t ?? 0);
		const isFirst = drawn < 0 && event.t > from;
		if (isFirst || (event.t - now >= SHORTEST_MS && cluster.changes !== drawn)) {
			drawn = cluster.changes;
			yield { cluster, now };
		}
		cluster.apply(event);
	}
}

/** Returns the height of a rendered diagram's drawings, in px. */
export const heightOf = (html: string): number =>
	sum(html.matchAll(/<svg[^>]*? height="([\d.]+)"/g), ([, height]) => Number(height));

/** Returns HTML that keeps some height free. It needs no styles, which a page's policy may forbid. */
export const spacer = (height: number): string =>
	height >= 1 ? `<svg width="1" height="${Math.ceil(height)}" display="block"></svg>` : '';
