import { isUnnoticed, type MachineMark } from '../../../../core/view/machine-mark.ts';

/** 'apart': it's not in the swarm. 'far': it is, but the swarm can't count on it. */
export type NodeLook = 'usual' | 'apart' | 'far' | 'failed';

export function nodeLook(mark: MachineMark): NodeLook {
	if (mark.state === 'none') return 'apart';
	return mark.state === 'down' || isUnnoticed(mark) ? 'far' : 'usual';
}
