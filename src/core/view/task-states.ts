import type { TaskStateName, TaskSummary } from '../trace-events.ts';

const ENDED: ReadonlySet<TaskStateName> = new Set(['complete', 'shutdown', 'failed', 'rejected', 'remove', 'orphaned']);

export function isEnded(state: TaskStateName | 'lost' | 'missing'): boolean {
	return ENDED.has(state as TaskStateName);
}

/**
 * Returns true unless the orchestrator has told the task to stop. The desired state 'complete' is used for jobs that
 * should run.
 */
export function isWanted(task: Pick<TaskSummary, 'desired'>): boolean {
	return task.desired === 'complete' || !ENDED.has(task.desired);
}
