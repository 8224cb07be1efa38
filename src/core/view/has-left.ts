import type { NodeRow } from './replicas/replicas.ts';

/** A machine's mark no longer says that it has left once it's Down, but its link does. */
export const hasLeft = ({ link, mark }: Pick<NodeRow, 'link' | 'mark'>): boolean =>
	!mark.isFormer && (mark.away === 'left' || (link === 'none' && mark.state === 'down' && !mark.instead));
