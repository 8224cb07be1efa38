import type { TaskStateName, TaskSummary } from '../trace-events.ts';

const ENDED: ReadonlySet<TaskStateName> = new Set(['complete', 'shutdown', 'failed', 'rejected', 'remove', 'orphaned']);

export function isEnded(state: TaskStateName | 'lost' | 'missing'): boolean {
	return ENDED.has(state as TaskStateName);
}

/** The orchestrator wants it to live: a job's task is wanted until it is complete. */
export function isWanted(task: Pick<TaskSummary, 'desired'>): boolean {
	return task.desired === 'complete' || !ENDED.has(task.desired);
}
