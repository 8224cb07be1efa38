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
	/** Returns a file's text. Returns undefined if it doesn't exist, and on real machines. */
	readFile(machine: string, path: string): string | undefined;
	/** Returns the changes to the machines' files. There are none on real machines. */
	fileChanges(): FileChange[];
}
