import type { Moment } from '../moments/story.ts';
import type { ReplicasViewModel, TaskMark } from './replicas.ts';

export interface Occasion {
	moment?: Moment | undefined;
	/** True while a prediction is open, whose answer mustn't be explained. */
	isAsked?: boolean | undefined;
}

/**
 * Returns the task for which each node shows the scheduler's verdict: the one that a moment is deciding about, or else
 * the one that has most recently found no node.
 */
export function explainedTask(
	{ waiting, nodeRows }: ReplicasViewModel,
	{ moment, isAsked }: Occasion
): TaskMark | undefined {
	if (moment?.isDecision)
		return [...waiting, ...nodeRows.flatMap(({ tasks }) => tasks)].find(({ id }) => id === moment.tasks?.[0]);
	if (moment || isAsked) return undefined;
	let latest: TaskMark | undefined;
	for (const task of waiting) {
		const { placement, stopping } = task;
		if (placement && !placement.choice && !stopping && placement.seq > (latest?.placement!.seq ?? 0)) latest = task;
	}
	return latest;
}
