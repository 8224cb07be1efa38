import { lastChangeOf } from '../causes.ts';
import type { LeaderContext } from '../component.ts';
import type { Service, Task } from '../objects.ts';
import type { WriteTx } from '../store/store.ts';
import { isAfter } from '../task-state.ts';
import { startNow, type RestartSupervisor } from './restart.ts';
import { slotKey } from './slot.ts';
import { restartDelayMs, statusTimeMs, timeMs } from './task.ts';

/**
 * Finishes the work that the previous leader left incomplete. Deletes the tasks of removed services, resumes restart
 * delays, and rebuilds the restart history.
 *
 * Source: swarmkit manager/orchestrator/taskinit/init.go.
 * @param isRelated returns true for services that this orchestrator manages
 * @param fix called for each task of those services
 */
export function checkTasks(
	context: LeaderContext,
	tx: WriteTx,
	restarts: Pick<RestartSupervisor, 'delayStart' | 'record'>,
	isRelated: (service: Service) => boolean,
	fix: (task: Task) => void
): void {
	const { trace } = context.sim;
	const own: { task: Task; service: Service }[] = [];
	for (const task of tx.all('task')) {
		if (!task.serviceId) continue;
		const service = tx.get('service', task.serviceId);
		if (!service) {
			trace.because(lastChangeOf(trace, task.serviceId), () => tx.delete('task', task.id));
			continue;
		}
		if (!isRelated(service)) continue;
		own.push({ task, service });
		fix(task);
		if (task.desiredState !== 'READY' || isAfter(task.status.state, 'COMPLETE')) continue;
		const left = remainingDelayMs(task, context.sim.wallMs);
		if (left > 0) restarts.delayStart(undefined, task.id, left, true);
		else trace.because(lastChangeOf(trace, task.id), () => startNow(tx, task.id));
	}
	const serviceOf = new Map(own.map(({ task, service }) => [task.id, service]));
	const bySlot = Map.groupBy(
		own.map(({ task }) => task),
		(task) => `${task.serviceId ?? ''} ${slotKey(task, serviceOf.get(task.id))}`
	);
	for (const slot of bySlot.values()) {
		for (const task of restarted(slot)) restarts.record(task, serviceOf.get(task.id)!, timeMs(task.meta.createdAt));
	}
}

/** Returns the tasks in a slot that count as restarts: those with the newest spec version, except for the first. */
export function restarted(slot: readonly Task[]): Task[] {
	const newest = Math.max(...slot.map((task) => task.specVersion?.index ?? 0));
	return slot
		.filter((task) => task.specVersion?.index === newest)
		.sort((a, b) => (timeMs(a.meta.createdAt) ?? -Infinity) - (timeMs(b.meta.createdAt) ?? -Infinity) || 0)
		.slice(1);
}

/** Returns the remaining restart delay, measured from the task's last status update. */
function remainingDelayMs(task: Task, nowMs: number): number {
	const delayMs = restartDelayMs(task);
	const since = statusTimeMs(task);
	return since === undefined ? 0 : Math.min(delayMs, since + delayMs - nowMs);
}
