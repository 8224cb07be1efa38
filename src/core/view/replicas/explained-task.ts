import type { Moment } from '../moments/story.ts';
import { isAside, NO_SUBJECT, type Subject } from '../subject.ts';
import type { ReplicasViewModel, TaskMark } from './replicas.ts';

export interface Occasion {
	moment?: Moment | undefined;
	/** True while a prediction is open, whose answer mustn't be explained. */
	isAsked?: boolean | undefined;
	/** True until a puzzle's first attempt. */
	hidesDiagnosis?: boolean | undefined;
	subject?: Subject | undefined;
	/** The virtual time from which countdowns count. Without it, there are none. */
	now?: number | undefined;
}

/** Returns true while the learner is still to work out why something fails. */
export const hidesReasons = ({ isAsked = false, hidesDiagnosis = false }: Occasion): boolean =>
	isAsked || hidesDiagnosis;

/** Returns a task without the error that says why it can't start, while that would give an answer away. */
export function withoutReason(task: TaskMark, occasion: Occasion): TaskMark {
	const isHidden =
		task.state === 'pending' ? hidesReasons(occasion) : task.state === 'rejected' && occasion.hidesDiagnosis;
	return isHidden && task.err !== '' ? { ...task, err: '' } : task;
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
 * the subject's that has most recently found no node.
 */
export function explainedTask({ waiting, nodeRows }: ReplicasViewModel, occasion: Occasion): TaskMark | undefined {
	const { moment, subject = NO_SUBJECT } = occasion;
	if (moment?.isDecision)
		return [...waiting, ...nodeRows.flatMap(({ tasks }) => tasks)].find(({ id }) => id === moment.tasks?.[0]);
	if (moment || hidesReasons(occasion)) return undefined;
	const refused = waiting.filter(
		({ placement, stopping, service }) => placement && !placement.choice && !stopping && !isAside(subject, service)
	);
	const rank = ({ service }: TaskMark): number => subject.services.indexOf(service);
	return refused.sort((a, b) => rank(a) - rank(b) || b.placement!.seq - a.placement!.seq)[0];
}
