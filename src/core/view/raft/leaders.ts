import type { RaftManager, RaftViewModel } from './raft.ts';

/** Returns true if a side of the network has a leader with a majority. Without a split, the only side is 0. */
export const isLed = ({ managers }: { managers: readonly RaftManager[] }, side: number): boolean =>
	managers.some((one) => one.side === side && one.role === 'leader' && !one.mark.isStranded);

/** Returns true if the latest leader only thinks that it leads. */
export const isStranded = ({ managers, leader }: RaftViewModel): boolean =>
	managers.some(({ machine, mark }) => machine === leader && mark.isStranded);
