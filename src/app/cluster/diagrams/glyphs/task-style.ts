import type { TaskMark } from '../../../../core/view/replicas/replicas.ts';
import { isEnded } from '../../../../core/view/task-states.ts';

/**
 * The style of a task's box. 'updated' is a running task with its service's current version, while there are others.
 * 'over' is one that is stopping, has stopped, or is lost. 'ghost' is a replica that isn't running.
 */
export type TaskStyle = 'coming' | 'running' | 'updated' | 'done' | 'over' | 'failed' | 'ghost' | 'plain';

export function taskStyle({ state, lost, health, isPlain, stopping, version, isNewVersion }: TaskMark): TaskStyle {
	if (lost === 'runs') return 'running';
	if (state === 'failed' || state === 'rejected' || health === 'unhealthy') return 'failed';
	if (state === 'complete') return 'done';
	if (state === 'lost' || stopping || isEnded(state)) return 'over';
	if (isPlain) return 'plain';
	if (state !== 'running') return 'coming';
	return version !== '' && isNewVersion ? 'updated' : 'running';
}

/** How far a task has come on its way to running, from 0 to 1. */
export const progressOf = ({ listed }: TaskMark): number => PROGRESS[listed] ?? 0;

const PROGRESS: Readonly<Record<string, number>> = {
	assigned: 0.15,
	accepted: 0.15,
	preparing: 0.35,
	ready: 0.55,
	starting: 0.8
};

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
