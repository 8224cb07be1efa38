import type { Service, Task } from '../objects.ts';
import { isJob, milliseconds, restartCondition, statusTimeMs } from './task.ts';

/** The restart history of one slot, kept in the leader's memory. */
export interface SlotHistory {
	totalRestarts: number;
	specVersion: number;
	/** The time of each restart, in Unix milliseconds. Only recorded if the restart policy has a window. */
	restartsMs: number[];
}

/**
 * Returns true if an ended task should be replaced according to its restart policy.
 *
 * Source: swarmkit manager/orchestrator/restart/restart.go, shouldRestart.
 * @param history the restart history of the task's slot, if any
 */
export function shouldRestart(task: Task, service: Service | undefined, history: SlotHistory | undefined): boolean {
	const condition = restartCondition(task);
	if (condition === 'NONE') return false;
	// A job's completed tasks are never restarted, regardless of the policy.
	if ((condition === 'ON_FAILURE' || isJob(service)) && task.status.state === 'COMPLETE') return false;

	const maxAttempts = task.spec.restart?.maxAttempts ?? 0;
	if (maxAttempts === 0) return true;
	if (!history || (task.specVersion && task.specVersion.index !== history.specVersion)) return true;

	const windowMs = milliseconds(task.spec.restart?.window ?? 0);
	const endedMs = statusTimeMs(task);
	if (windowMs === 0 || endedMs === undefined) return history.totalRestarts < maxAttempts;
	const inWindow = history.restartsMs.filter((time) => time > endedMs - windowMs && time < endedMs);
	return inWindow.length < maxAttempts;
}

/**
 * Returns a slot's history with one more restart, or undefined if the policy has no attempt limit. A new spec version
 * resets the history.
 */
export function recordRestart(
	history: SlotHistory | undefined,
	replacement: Task,
	nowMs: number
): SlotHistory | undefined {
	const { maxAttempts = 0, window = 0 } = replacement.spec.restart ?? {};
	if (maxAttempts === 0) return undefined;
	const specVersion = replacement.specVersion?.index;
	const fresh: SlotHistory = { totalRestarts: 0, specVersion: specVersion ?? 0, restartsMs: [] };
	const old = history && (specVersion === undefined || specVersion === history.specVersion) ? history : fresh;
	return {
		totalRestarts: old.totalRestarts + 1,
		specVersion: old.specVersion,
		restartsMs: window === 0 ? old.restartsMs : [...old.restartsMs, nowMs]
	};
}
