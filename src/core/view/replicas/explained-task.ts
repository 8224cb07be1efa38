import type { Moment } from '../moments/story.ts';
import type { ReplicasViewModel, TaskMark } from './replicas.ts';

export interface Occasion {
	moment?: Moment | undefined;
	/** True while a prediction is open, whose answer mustn't be explained. */
	isAsked?: boolean | undefined;
	/** The virtual time from which countdowns count. Without it, there are none. */
	now?: number | undefined;
}

/** Returns the virtual ms until a deadline, rounded up to whole seconds, or 0 if it has no countdown. */
export function timeLeft(deadline: number | undefined, { now = Infinity, isAsked }: Occasion): number {
	return deadline === undefined || isAsked ? 0 : Math.max(0, Math.ceil((deadline - now) / 1000) * 1000);
}

/** Returns the time at which the last countdown ends, or 0. */
export const lastDeadline = ({ nodeRows, services }: ReplicasViewModel): number =>
	Math.max(
		0,
		...nodeRows.map(({ downAt = 0, tasks }) => tasks.reduce((last, { startsAt }) => Math.max(last, startsAt), downAt)),
		...services.map(({ update }) => update?.nextAt ?? 0)
	);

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
