import type { SeenEvent } from '../cluster.ts';

/**
 * A period in which a manager's state didn't change. The Messages diagram draws it as one segment of the manager's
 * lifeline.
 */
export interface LifelineSegment {
	from: number;
	/** 'off' means that the manager can't receive messages, because Docker or the machine is stopped or paused. */
	state: 'leader' | 'member' | 'off';
	/** The Raft term if the manager is the leader, and otherwise 0. */
	term: number;
	/** True if the machine is paused. It returns to its previous state when it resumes. */
	isPaused?: true;
}

/** Each machine's lifeline segments, oldest first. */
export type Lifelines = Map<string, LifelineSegment[]>;

const MAX_SEGMENTS = 100;

export function reduceLifelines(lifelines: Lifelines, event: SeenEvent): void {
	const { t: from } = event;
	switch (event.type) {
		case 'raft.role': {
			const leads = event.role === 'leader';
			return begin(lifelines, event.where, { from, state: leads ? 'leader' : 'member', term: leads ? event.term : 0 });
		}
		case 'raft.stop':
			return begin(lifelines, event.where, { from, state: 'off', term: 0 });
		case 'machine': {
			const segments = lifelines.get(event.where);
			if (!segments) return;
			if (event.paused) return begin(lifelines, event.where, { from, state: 'off', term: 0, isPaused: true });
			const [before, last] = segments.slice(-2);
			if (last?.isPaused && before) begin(lifelines, event.where, { ...before, from });
			return;
		}
		default:
	}
}

function begin(lifelines: Lifelines, machine: string, segment: LifelineSegment): void {
	const segments = lifelines.get(machine) ?? [];
	const last = segments.at(-1);
	if (last?.state === segment.state && last.term === segment.term) return;
	segments.push(segment);
	lifelines.set(machine, segments.length > MAX_SEGMENTS ? segments.slice(-MAX_SEGMENTS / 2) : segments);
}
