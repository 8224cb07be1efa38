import type { TaskMark } from '../../../../core/view/replicas.ts';
import { isEnded } from '../../../../core/view/task-states.ts';

/** How a task's box is drawn: outline and fill by what it has come to. */
export type TaskLook = 'coming' | 'running' | 'over' | 'failed' | 'ghost' | 'plain';

export function taskLook({
	state,
	lost,
	health,
	isPlain
}: Pick<TaskMark, 'state' | 'lost'> & Partial<Pick<TaskMark, 'health' | 'isPlain'>>): TaskLook {
	if (lost === 'runs') return 'running';
	if (state === 'missing') return 'ghost';
	if (state === 'failed' || state === 'rejected' || health === 'unhealthy') return 'failed';
	if (state === 'lost' || isEnded(state)) return 'over';
	if (isPlain) return 'plain';
	return state === 'running' ? 'running' : 'coming';
}

/** A new task has a ring for so long, in real milliseconds. */
const NEW_MS = 2400;
/** At higher speeds, that would take in tasks that are minutes old. */
const FASTEST = 4;

/** It has just started. */
export function isNewTask(task: TaskMark, now: number, speed: number): boolean {
	if (task.isPlain || task.stopping || (task.state !== 'running' && task.state !== 'starting')) return false;
	return now - task.since < NEW_MS * Math.min(FASTEST, Math.max(1, speed));
}
