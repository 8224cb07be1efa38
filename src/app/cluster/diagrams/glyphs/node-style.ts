import type { MachineMark } from '../../../../core/view/machine-mark.ts';

/**
 * The style of a node's background. 'apart' is for machines outside the swarm, 'off' for those without power, and
 * 'stopped' for those whose Docker isn't working. A machine that's only out of reach is alive, so it looks as usual.
 */
export type NodeStyle = 'usual' | 'apart' | 'off' | 'stopped' | 'failed';

export function nodeStyle({ state, condition, away, isFormer, instead }: MachineMark): NodeStyle {
	if (isFormer) return 'stopped';
	if (condition !== 'up') return condition === 'off' ? 'off' : 'stopped';
	return state === 'none' || away === 'left' || instead ? 'apart' : 'usual';
}
