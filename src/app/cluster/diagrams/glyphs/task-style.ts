import type { SlotCell, TaskMark } from '../../../../core/view/replicas/replicas.ts';
import { isEnded } from '../../../../core/view/task-states.ts';

/**
 * The style of a task's box. A running task is 'running' or 'solid', depending on its version.
 * 'over' is one that was lost with its machine, and 'stopped' one that is stopping or has stopped. 'old' is still running,
 * although it has been replaced. 'ghost' is a replica that isn't running.
 */
export type TaskStyle =
	'coming' | 'running' | 'solid' | 'done' | 'over' | 'stopped' | 'old' | 'failed' | 'ghost' | 'plain';

export function taskStyle(task: TaskMark): TaskStyle {
	const { state, lost, copy, health, isPlain, stopping } = task;
	if (lost === 'runs') return copy === 'old' ? 'old' : 'running';
	if (state === 'failed' || state === 'rejected' || health === 'unhealthy') return 'failed';
	if (state === 'complete') return 'done';
	if (state === 'lost') return 'over';
	if (stopping || isEnded(state)) return 'stopped';
	if (isPlain) return 'plain';
	if (state !== 'running') return 'coming';
	return runningStyle(task);
}

/** Where one tag stands for two images, the looks tell those apart instead of the versions. */
export const runningStyle = ({ imageAge, isSolid }: Pick<SlotCell, 'imageAge' | 'isSolid'>): TaskStyle =>
	(imageAge ? imageAge === 'new' : isSolid) ? 'solid' : 'running';

/** How far a task has come on its way to running, from 0 to 1. */
export const progressOf = ({ listed }: TaskMark): number => PROGRESS[listed] ?? 0;

const PROGRESS: Readonly<Record<string, number>> = {
	assigned: 0.15,
	accepted: 0.15,
	preparing: 0.35,
	ready: 0.55,
	starting: 0.8
};
