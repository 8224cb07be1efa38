import type { ClusterView } from '../cluster.ts';

/**
 * Returns a value that changes about once per real second while there's simulated traffic. The traffic charts redraw
 * when it changes, because successful requests don't trigger a redraw.
 */
export function visitorsSecond({
	cluster,
	now,
	speed,
	playing
}: {
	cluster: ClusterView;
	now: number;
	speed: number;
	playing: boolean;
}): number {
	if (cluster.visitors.size === 0) return 0;
	return playing ? Math.floor(now / (1000 * Math.max(1, speed))) : now;
}
