import type { DiagramName } from '../../../core/lesson/lesson-types.ts';
import { isRoutine } from '../../../core/trace-events.ts';
import type { SeenEvent } from '../../../core/view/cluster.ts';

/** Returns true for the three diagrams that always have a tab, and can take each other's place. */
const isCoreDiagram = (name: DiagramName): boolean => name === 'replicas' || name === 'raft' || name === 'ingress';

export interface SubjectSituation {
	main: DiagramName;
	managers: number;
	/** The terms that have had a leader, in ascending order. */
	leaderTerms: readonly number[];
}

/**
 * Returns the diagram that a batch of events calls for, or 'back' if the displaced diagram should return. Diagrams such
 * as App or Rollout are never displaced, because their tabs would vanish with them.
 */
export function subjectOf(
	events: readonly SeenEvent[],
	situation: SubjectSituation
): 'raft' | 'ingress' | 'back' | undefined {
	if (!isCoreDiagram(situation.main)) return undefined;
	for (const event of events.toReversed()) {
		if (event.isHistory) continue;
		if (event.type === 'service.change') return 'back';
		if (situation.main === 'ingress' && (event.type === 'fault' || event.type === 'engine.swarm')) return 'back';
		if (isMeshRequest(event)) return 'ingress';
		if (isElection(event, situation)) return 'raft';
	}
	return undefined;
}

/** Returns true for a request that the learner sent through the routing mesh. */
export const isMeshRequest = (event: SeenEvent): boolean =>
	event.type === 'journey' &&
	(event.by === 'command' || event.by === 'browser') &&
	!isRoutine(event) &&
	event.hops.some(({ rule }) => rule === 'ingress');

/**
 * Returns true if an election begins or is won. Only the first campaign after a leader's term counts, because a manager
 * without a quorum campaigns for ever.
 */
export function isElection(event: SeenEvent, { managers, leaderTerms }: SubjectSituation): boolean {
	if (event.type !== 'raft.role' || managers < 2) return false;
	if (event.role === 'leader') return leaderTerms.some((term) => term < event.term);
	return event.role === 'candidate' && leaderTerms.at(-1) === event.term - 1;
}
