// The shared rule for when a mark about a past event gets a date, and when it ends. Some diagrams also have timeouts of
// their own, such as how long Replicas keeps a stopped task, and Raft a delivered message.
import type { ClusterView } from './cluster.ts';

/** When the event behind a mark happened. */
export interface Occurrence {
	t: number;
	seq: number;
}

/** A 'fresh' mark is drawn as it is, a 'dated' one only with its age, and one that's 'over' not at all. */
export type Standing = 'fresh' | 'dated' | 'over';

/** How long a mark needs no date, in virtual ms. */
export const FRESH_MS = 10_000;

export interface MarkRule {
	/** False once what the mark says has stopped being true, or has been overtaken. */
	holds?: boolean;
	/** True for a mark whose condition is a present problem. It outlives later actions and steps. */
	isProblem?: boolean;
}

/** A mark ends with its condition, or when the user moves on to another action or step. */
export function standingOf(
	{ t, seq }: Occurrence,
	{ step, action }: Pick<ClusterView, 'step' | 'action'>,
	now: number,
	{ holds = true, isProblem = false }: MarkRule = {}
): Standing {
	if (!holds || (!isProblem && seq < Math.max(step.seq, action?.seq ?? 0))) return 'over';
	return now - t < FRESH_MS ? 'fresh' : 'dated';
}
