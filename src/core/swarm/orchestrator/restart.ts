import type { Timer } from '../../sim/sim.ts';
import { lastChangeOf } from '../causes.ts';
import type { LeaderContext } from '../component.ts';
import type { Service, SwarmNode, Task } from '../objects.ts';
import type { Change, WriteTx } from '../store/store.ts';
import { isAfter, isAtLeast, isAtMost } from '../task-state.ts';
import { recordRestart, shouldRestart, type SlotHistory } from './restart-policy.ts';
import { slotKey, updatableTasks, type Slot } from './slot.ts';
import {
	defaultCluster,
	isGlobal,
	isGlobalJob,
	isJob,
	isReplicated,
	isReplicatedJob,
	newTask,
	restartDelayMs,
	describeTasks,
	taskName
} from './task.ts';

/** Maximum time that a replacement task waits for the old task to stop. */
const OLD_TASK_LIMIT_MS = 60_000;

/** The pending start of a replacement task. */
export interface DelayedStart {
	readonly done: boolean;
	/** Calls `run` once the start has completed or been cancelled, or immediately if it already has. */
	onDone(run: () => void): void;
}

/**
 * Replaces tasks according to their restart policy. Each orchestrator has its own supervisor.
 *
 * Source: swarmkit manager/orchestrator/restart/restart.go.
 */
export class RestartSupervisor {
	private readonly delays = new Map<string, Delay>();
	private readonly histories = new Map<string, Map<string, SlotHistory>>();

	constructor(
		private readonly context: LeaderContext,
		private readonly oldTaskLimitMs = OLD_TASK_LIMIT_MS
	) {
		const onCommit = (changes: readonly Change[]): void => {
			for (const delay of this.delays.values()) delay.onCommit(changes);
		};
		context.scope.onEnd(context.store.watch(onCommit));
	}

	/**
	 * Shuts down a task and, if its restart policy allows, creates a replacement. The replacement has desired state
	 * READY, so that its container is prepared during the restart delay.
	 */
	restart(tx: WriteTx, service: Service, task: Task): void {
		const delay = this.delays.get(task.id);
		if (delay) {
			// The task failed during its own restart delay, for example because its image is missing. Wait for the delay, to
			// avoid a tight restart loop.
			if (!delay.hasWaiter) {
				delay.hasWaiter = true;
				delay.onDone(() => this.restartLater(task.id));
			}
			return;
		}
		if (isAfter(task.desiredState, 'COMPLETE')) return;
		const { sim, rng } = this.context;
		// The trace cause is either the end of the task or the loss of its node.
		const hasEnded = isAfter(task.status.state, 'RUNNING');
		sim.trace.cause = hasEnded ? lastChangeOf(sim.trace, task.id) : lastChangeOf(sim.trace, task.nodeId, 'loss');
		tx.update('task', { ...task, desiredState: 'SHUTDOWN' });
		if (!this.shouldRestart(task, service)) return;

		const taskContext = { rng, timestamp: sim.timestamp(), cluster: defaultCluster(tx) };
		let replacement: Task;
		if (isReplicated(service) || isReplicatedJob(service)) replacement = newTask(taskContext, service, task.slot);
		else if (isGlobal(service) || isGlobalJob(service)) replacement = newTask(taskContext, service, 0, task.nodeId);
		else return;
		replacement = { ...replacement, desiredState: 'READY' };
		if (isJob(service) && service.jobStatus)
			replacement = { ...replacement, jobIteration: service.jobStatus.jobIteration };

		const node = tx.get('node', task.nodeId ?? '');
		const delayMs = node?.spec.availability === 'DRAIN' ? 0 : restartDelayMs(task);
		const waitStop = node?.status.state !== 'DOWN' && isAtMost(task.status.state, 'RUNNING');
		this.record(replacement, service);
		const restart = sim.trace.emit({
			type: 'restart',
			where: this.context.where,
			taskId: task.id,
			task: taskName(task),
			replacement: replacement.id,
			delayMs,
			why: reason(task, node)
		});
		sim.trace.because(restart, () => tx.create('task', replacement));
		this.delayStart(task, replacement.id, delayMs, waitStop);
	}

	shouldRestart(task: Task, service: Service): boolean {
		// Like SwarmKit, look up a global job's history by slot although it's recorded by node. As a result, its attempts
		// are unlimited.
		const key = isGlobalJob(service) ? `slot ${task.slot}` : slotKey(task, service);
		return shouldRestart(task, service, this.histories.get(task.serviceId ?? '')?.get(key));
	}

	updatableTasks(slot: Slot, service: Service): Slot {
		return updatableTasks(slot, service, (task) => this.shouldRestart(task, service));
	}

	/**
	 * Records a restart in the history of the replacement's slot.
	 * @param atMs the time of the restart, in Unix milliseconds
	 */
	record(replacement: Task, service: Service, atMs = this.context.sim.wallMs): void {
		const serviceId = replacement.serviceId ?? '';
		const key = slotKey(replacement, service);
		const slots = this.histories.get(serviceId);
		const history = recordRestart(slots?.get(key), replacement, atMs);
		if (!history) return;
		if (slots) slots.set(key, history);
		else this.histories.set(serviceId, new Map([[key, history]]));
	}

	/**
	 * Starts the new task after `delayMs`. With `waitStop`, also waits up to a minute for the old task to stop or its
	 * node to go down.
	 *
	 * Call this inside the transaction that writes both tasks, so that no change to the old task is missed.
	 */
	delayStart(oldTask: Task | undefined, newTaskId: string, delayMs: number, waitStop: boolean): DelayedStart {
		this.cancel(newTaskId);
		const waitFor = waitStop && oldTask && isAtMost(oldTask.status.state, 'RUNNING') ? oldTask : undefined;
		const delay = new Delay(this.context, delayMs, waitFor, this.oldTaskLimitMs, () => {
			this.context.store.update(
				'start',
				(tx) => {
					const { trace } = this.context.sim;
					trace.cause = lastChangeOf(trace, newTaskId);
					return startNow(tx, newTaskId);
				},
				() => this.finish(newTaskId, delay)
			);
		});
		this.delays.set(newTaskId, delay);
		return delay;
	}

	/** Cancels a task's pending start and runs its completion callbacks. */
	cancel(taskId: string): void {
		const delay = this.delays.get(taskId);
		if (!delay) return;
		delay.stop();
		this.finish(taskId, delay);
	}

	clearServiceHistory(serviceId: string): void {
		this.histories.delete(serviceId);
	}

	private finish(taskId: string, delay: Delay): void {
		if (this.delays.get(taskId) === delay) this.delays.delete(taskId);
		delay.finish();
	}

	private restartLater(taskId: string): void {
		this.context.store.update('restart', (tx) => {
			const task = tx.get('task', taskId);
			const service = tx.get('service', task?.serviceId ?? '');
			if (!task || !service || isAfter(task.desiredState, 'RUNNING')) return;
			this.restart(tx, service, task);
			return `restart ${describeTasks([task])}`;
		});
	}
}

/** Starts a READY task by setting its desired state to RUNNING, or to COMPLETE for a job. */
export function startNow(tx: WriteTx, taskId: string): string | undefined {
	const task = tx.get('task', taskId);
	if (!task || isAtLeast(task.desiredState, 'RUNNING')) return undefined;
	tx.update('task', { ...task, desiredState: task.jobIteration ? 'COMPLETE' : 'RUNNING' });
	return `start ${describeTasks([task])}`;
}

class Delay implements DelayedStart {
	done = false;
	hasWaiter = false;
	private readonly callbacks: (() => void)[] = [];
	private readonly timers: Timer[] = [];
	private elapsed = false;
	private started = false;

	constructor(
		private readonly context: LeaderContext,
		delayMs: number,
		/** The task that must stop first, or undefined if there is nothing to wait for. */
		private oldTask: Task | undefined,
		oldTaskLimitMs: number,
		private readonly start: () => void
	) {
		if (oldTask) this.timers.push(context.scope.after(oldTaskLimitMs, () => this.onOldTaskStopped()));
		this.timers.push(
			context.scope.after(delayMs, () => {
				this.elapsed = true;
				this.startIfReady();
			})
		);
	}

	onCommit(changes: readonly Change[]): void {
		const old = this.oldTask;
		if (!old) return;
		for (const change of changes) {
			const ended =
				change.kind === 'task' &&
				change.id === old.id &&
				change.op === 'update' &&
				isAfter(change.object.status.state, 'RUNNING');
			const lost =
				change.kind === 'node' &&
				change.id === old.nodeId &&
				(change.op === 'delete' || change.object.status.state === 'DOWN');
			if (ended || lost) this.onOldTaskStopped();
		}
	}

	onDone(run: () => void): void {
		if (this.done) run();
		else this.callbacks.push(run);
	}

	stop(): void {
		this.started = true;
		for (const timer of this.timers) timer.cancel();
	}

	finish(): void {
		if (this.done) return;
		this.done = true;
		for (const run of this.callbacks.splice(0)) run();
	}

	private onOldTaskStopped(): void {
		if (!this.oldTask) return;
		this.oldTask = undefined;
		// Defer the start until the current commit has finished.
		if (this.elapsed) this.context.scope.after(0, () => this.startIfReady());
	}

	private startIfReady(): void {
		if (!this.elapsed || this.oldTask || this.started) return;
		this.stop();
		this.start();
	}
}

function reason(
	task: Task,
	node: SwarmNode | undefined
): 'failed' | 'node down' | 'node drained' | 'node gone' | 'finished' | 'rejected' {
	if (task.status.state === 'COMPLETE') return 'finished';
	if (task.status.state === 'REJECTED') return 'rejected';
	if (isAfter(task.status.state, 'RUNNING')) return 'failed';
	if (!node) return 'node gone';
	return node.status.state === 'DOWN' ? 'node down' : 'node drained';
}
