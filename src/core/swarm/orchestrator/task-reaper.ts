import type { Timer } from '../../sim/sim.ts';
import { lastChangeOf } from '../causes.ts';
import type { LeaderContext } from '../component.ts';
import type { Service, Task } from '../objects.ts';
import type { Change, ReadTx } from '../store/store.ts';
import { isAfter, isAtLeast, isBefore } from '../task-state.ts';
import { byStatusTime, defaultCluster, isGlobal, isReplicated } from './task.ts';

/** How long the reaper collects work before processing it. */
const BATCH_MS = 250;
/** If more items than this are queued, the reaper processes them immediately. */
const BATCH_LIMIT = 1_000;

/**
 * Starts the task reaper. It deletes removed tasks once they have stopped, and trims each slot's task history.
 *
 * Source: swarmkit manager/orchestrator/taskreaper/task_reaper.go.
 */
export function startTaskReaper(context: LeaderContext): void {
	new TaskReaper(context).start();
}

interface DirtySlot {
	serviceId: string;
	slot: number;
	nodeId: string;
	/** ID of the most recently created task in the slot. */
	newest: string;
}

class TaskReaper {
	/** Slots that have a new task, so their history may need trimming. */
	private readonly dirty = new Map<string, DirtySlot>();
	private readonly cleanup = new Set<string>();
	private timer: Timer | undefined;

	constructor(private readonly context: LeaderContext) {}

	start(): void {
		const { store, scope } = this.context;
		for (const task of store.all('task')) if (isReapable(task)) this.cleanup.add(task.id);
		scope.onEnd(store.watch((changes) => this.onCommit(changes)));
		if (this.cleanup.size > 0) this.tick();
	}

	private onCommit(changes: readonly Change[]): void {
		let seen = false;
		for (const change of changes) {
			if (change.kind === 'task' && change.op === 'create') {
				const { serviceId = '', slot, nodeId = '' } = change.object;
				this.dirty.set(`${serviceId} ${slot} ${nodeId}`, { serviceId, slot, nodeId, newest: change.id });
			} else if (change.kind === 'task' && change.op === 'update') {
				if (isReapable(change.object)) this.cleanup.add(change.id);
			} else {
				continue;
			}
			seen = true;
		}
		if (!seen || this.dirty.size + this.cleanup.size === 0) return;
		const { scope } = this.context;
		if (this.dirty.size + this.cleanup.size > BATCH_LIMIT) {
			this.timer?.cancel();
			// Defer the tick until the current commit has finished.
			this.timer = scope.after(0, () => this.tick());
		} else {
			this.timer ??= scope.after(BATCH_MS, () => this.tick());
		}
	}

	private tick(): void {
		this.timer = undefined;
		if (this.dirty.size + this.cleanup.size === 0) return;
		this.context.store.batch('reap', (tx) => {
			/** Maps each task to delete to the task whose last change is the trace cause. */
			const toDelete = new Map([...this.cleanup].map((id) => [id, id]));
			this.cleanup.clear();
			const limit = defaultCluster(tx)?.spec.orchestration.taskHistoryRetentionLimit ?? 0;
			for (const [key, slot] of [...this.dirty]) {
				const service = tx.get('service', slot.serviceId);
				const tasks = service ? tasksOf(tx, service, slot) : [];
				const { ids, staysDirty } = trimHistory(tasks, historyLimit(service, limit));
				for (const id of ids) toDelete.set(id, slot.newest);
				if (!staysDirty) this.dirty.delete(key);
			}
			const { trace } = this.context.sim;
			let count = 0;
			for (const [id, causeTaskId] of toDelete) {
				if (!tx.get('task', id)) continue;
				trace.cause = lastChangeOf(trace, causeTaskId);
				tx.delete('task', id);
				count++;
			}
			return `reap ${count}`;
		});
	}
}

/**
 * Returns how many tasks to keep per slot, including the running task. A negative value keeps all tasks. MaxAttempts
 * overrides the cluster's limit, because restarts are counted from the history.
 */
export function historyLimit(service: Service | undefined, clusterLimit: number): number {
	const maxAttempts = service?.spec.task.restart?.maxAttempts ?? 0;
	return maxAttempts > 0 ? maxAttempts + 1 : clusterLimit;
}

/**
 * Selects the oldest inactive tasks for deletion until at most `limit` tasks remain. `staysDirty` is true if the slot
 * has several active tasks and must be checked again.
 */
export function trimHistory(tasks: readonly Task[], limit: number): { ids: string[]; staysDirty: boolean } {
	if (limit < 0 || tasks.length <= limit) return { ids: [], staysDirty: false };
	const ids: string[] = [];
	let active = 0;
	for (const task of [...tasks].sort(byStatusTime)) {
		const ended = isAfter(task.status.state, 'RUNNING');
		const neverRuns = isBefore(task.status.state, 'ASSIGNED') && isAfter(task.desiredState, 'RUNNING');
		if (!ended && !neverRuns) {
			active++;
			continue;
		}
		ids.push(task.id);
		if (tasks.length - ids.length <= limit) break;
	}
	return { ids, staysDirty: active > 1 };
}

/**
 * Returns true if a task can be deleted: it's marked for removal and isn't running, or it's orphaned and has no
 * service.
 */
function isReapable(task: Task): boolean {
	const { state } = task.status;
	if (isAtLeast(state, 'ORPHANED') && !task.serviceId) return true;
	return task.desiredState === 'REMOVE' && (isBefore(state, 'ASSIGNED') || isAtLeast(state, 'COMPLETE'));
}

function tasksOf(tx: ReadTx, service: Service, { slot, nodeId }: DirtySlot): Task[] {
	if (isReplicated(service)) return tx.tasksOfSlot(service.id, slot);
	if (isGlobal(service)) return tx.tasksOfNode(nodeId).filter((task) => task.serviceId === service.id);
	return [];
}
