import type { ClusterView } from '../../view/cluster.ts';
import type { FileChange } from '../../world/file-changes.ts';
import type { Check, Lesson, Step } from '../lesson-types.ts';
import type { Secrecy } from '../puzzle.ts';
import type { Snapshot } from '../snapshot/snapshot.ts';

/** An open goal that the learner has tried to reach. */
export interface GoalAttempt {
	lesson: Lesson;
	step: Step;
	check: Check;
	secrecy: Secrecy;
	now: Snapshot;
	/** The snapshot from the start of the step. */
	before: Snapshot;
	view: ClusterView;
	/** The virtual time, in seconds, from which the learner's commands count as attempts at this goal. */
	since: number;
}

/** The files of simulated machines. Real ones have none that we can read. */
export interface Disks {
	readFile(machine: string, path: string): string | undefined;
	fileChanges(): FileChange[];
}
