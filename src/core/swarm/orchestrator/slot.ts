import type { Service, Task } from '../objects.ts';
import { isAtMost } from '../task-state.ts';
import { byStatusTime } from './task.ts';

/**
 * The tasks of one replica. They share a slot number, or a node for a global service. A slot usually has one active
 * task, and two during a replacement.
 */
export type Slot = readonly Task[];

/** Returns the key that identifies a task's slot within its service. */
export function slotKey(task: Pick<Task, 'slot' | 'nodeId'>, service: Service | undefined): string {
	return service?.spec.global || service?.spec.globalJob ? `node ${task.nodeId ?? ''}` : `slot ${task.slot}`;
}

/**
 * Returns the tasks in a slot that an update must consider, or an empty list if the slot is dead.
 *
 * These are the tasks that should be running. If there are none, the newest task keeps the slot occupied if it may not
 * be restarted. That exception doesn't apply during a rollback, so that rollbacks restore the full replica count.
 *
 * Source: swarmkit manager/orchestrator/restart/restart.go, UpdatableTasksInSlot.
 * @param mayRestart returns true if the restart policy would restart a task
 */
export function updatableTasks(slot: Slot, service: Service, mayRestart: (task: Task) => boolean): Slot {
	const wanted = slot.filter((task) => isAtMost(task.desiredState, 'RUNNING'));
	if (wanted.length > 0) return wanted;
	if (service.updateStatus?.state === 'ROLLBACK_STARTED') return [];
	let newest = slot[0];
	for (const task of slot) if (newest && byStatusTime(newest, task) < 0) newest = task;
	return newest && !mayRestart(newest) ? [newest] : [];
}

/**
 * Sorts slots for a scale-down, which removes slots from the end of the list. Each node's first replica comes first,
 * then each node's second, and so on, so that the fullest nodes lose tasks first. Ties favour running tasks, then lower
 * slot numbers. Unassigned slots and slots with several tasks come last.
 *
 * Slots that are already being removed stay at the very end. SwarmKit doesn't need that rule, because it looks at them
 * again before an update has replaced the other slots' tasks, whereas our transactions wait their turn.
 *
 * Source: swarmkit manager/orchestrator/replicated/services.go, slot.go. Matches 70 scale-downs on a real swarm.
 */
export function scaleDownOrder(slots: readonly Slot[]): Slot[] {
	const running = (slot: Slot): number => (slot.some((task) => task.status.state === 'RUNNING') ? 0 : 1);
	const isRemoved = (slot: Slot): boolean => slot.every((task) => task.desiredState === 'REMOVE');
	const staying = slots.filter((slot) => !isRemoved(slot));
	const sorted = staying.sort((a, b) => running(a) - running(b) || a[0]!.slot - b[0]!.slot);
	const onNode = new Map<string, number>();
	const ranked = sorted.map((slot) => {
		const nodeId = slot.length === 1 ? slot[0]!.nodeId : undefined;
		if (!nodeId) return { slot, rank: Infinity };
		const rank = (onNode.get(nodeId) ?? 0) + 1;
		onNode.set(nodeId, rank);
		return { slot, rank };
	});
	ranked.sort((a, b) => (a.rank === b.rank ? 0 : a.rank - b.rank));
	return [...ranked.map(({ slot }) => slot), ...slots.filter(isRemoved)];
}

/** Returns the lowest `count` slot numbers that aren't taken, starting from 1. */
export function freeSlots(taken: ReadonlySet<number>, count: number): number[] {
	const free: number[] = [];
	for (let slot = 1; free.length < count; slot++) if (!taken.has(slot)) free.push(slot);
	return free;
}
