import type { TaskMark } from '../../../../core/view/replicas/replicas.ts';
import { isEnded } from '../../../../core/view/task-states.ts';

/** The style of a task's box, which depends on the task's state. */
export type TaskStyle = 'coming' | 'running' | 'over' | 'failed' | 'ghost' | 'plain';

export function taskStyle({
	state,
	lost,
	health,
	isPlain
}: Pick<TaskMark, 'state' | 'lost'> & Partial<Pick<TaskMark, 'health' | 'isPlain'>>): TaskStyle {
	if (lost === 'runs') return 'running';
	if (state === 'missing') return 'ghost';
	if (state === 'failed' || state === 'rejected' || health === 'unhealthy') return 'failed';
	if (state === 'lost' || isEnded(state)) return 'over';
	if (isPlain) return 'plain';
	return state === 'running' ? 'running' : 'coming';
}

/** How long a new task is highlighted, in real ms. */
const HIGHLIGHT_MS = 2400;
/**
 * Caps the speed factor for highlighting new tasks. Without the cap, tasks that are minutes old would count as new at
 * high speeds.
 */
const MAX_SPEED_FACTOR = 4;

/** Returns true if the task started recently enough to be highlighted. */
export function isNewTask(task: TaskMark, now: number, speed: number): boolean {
	if (task.isPlain || task.stopping || (task.state !== 'running' && task.state !== 'starting')) return false;
	return now - task.since < HIGHLIGHT_MS * Math.min(MAX_SPEED_FACTOR, Math.max(1, speed));
}
