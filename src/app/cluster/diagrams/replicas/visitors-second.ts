import type { DiagramProps } from '../diagram.ts';

/** Visitors who are served aren't news, so `version` stays. Their strips move on when this changes: once per real second. */
export function visitorsSecond({
	cluster,
	now,
	speed,
	playing
}: Pick<DiagramProps, 'cluster' | 'now' | 'speed' | 'playing'>): number {
	if (cluster.visitors.size === 0) return 0;
	return playing ? Math.floor(now / (1000 * Math.max(1, speed))) : now;
}
