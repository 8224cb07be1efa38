import type { ClusterView } from './cluster.ts';

/** Visitors who are served aren't news, so nothing is redrawn. Their strips and counts move on when this changes: once per real second. */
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
