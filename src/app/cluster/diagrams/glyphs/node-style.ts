import { isUnnoticed, type MachineMark } from '../../../../core/view/machine-mark.ts';

/**
 * The style of a node's background. 'apart' is for machines outside the swarm, and 'far' is for nodes that are down or
 * unreachable. A split has its own line, so it doesn't change a running node's style.
 */
export type NodeStyle = 'usual' | 'apart' | 'far' | 'failed';

export function nodeStyle(mark: MachineMark): NodeStyle {
	if (mark.state === 'none') return 'apart';
	const isOnlyCut = mark.away === 'cut' && mark.condition === 'up';
	return mark.state === 'down' || (isUnnoticed(mark) && !isOnlyCut) ? 'far' : 'usual';
}
