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
