import type { Timer } from '../../sim/sim.ts';
import { lastChangeOf } from '../causes.ts';
import type { LeaderContext } from '../component.ts';
import type { Service, Task, UpdateConfig } from '../objects.ts';
import { StoreError, type Change, type WriteTx } from '../store/store.ts';
import { isAfter, isAtLeast, isBefore } from '../task-state.ts';
import { isTaskDirty, sameSpec } from './dirty.ts';
import type { DelayedStart, RestartSupervisor } from './restart.ts';
import type { Slot } from './slot.ts';
import { defaultCluster, isGlobal, milliseconds, newTask, describeTasks } from './task.ts';
import {
	completed,
	failureOutcome,
	finalMonitorMs,
	isPaused,
	isRollingBack,
	monitorMs,
	paused,
	rolledBack,
	started,
	tooManyFailures,
	updateConfigOf
} from './update-rules.ts';

/** Runs at most one update per service. Each orchestrator has its own supervisor. */
export class UpdateSupervisor {
	private readonly updates = new Map<string, Updater>();

	constructor(
		private readonly context: LeaderContext,
		private readonly restarts: RestartSupervisor
	) {}

	/**
	 * Starts updating the slots in the background, in the given order. An update in progress continues if it has the same
	 * spec, and is cancelled otherwise.
	 */
	update(service: Service, slots: readonly Slot[]): void {
		const running = this.updates.get(service.id);
		if (running) {
			if (sameSpec(service.spec, running.service.spec)) return;
			running.cancel();
		}
		const updater: Updater = new Updater(this.context, this.restarts, service, () => {
			if (this.updates.get(service.id) === updater) this.updates.delete(service.id);
		});
		this.updates.set(service.id, updater);
		updater.run(slots);
	}
}

/**
 * Runs one rolling update. Each parallel worker takes a slot, replaces its task, waits for the new task to run, and
 * then waits for the update delay. A task that can't be scheduled blocks its worker indefinitely.
 *
 * Source: swarmkit manager/orchestrator/update/updater.go.
 */
class Updater {
	private readonly config: UpdateConfig;
	/** The trace event that changed the service's template. */
	private readonly cause: number;
	private readonly queue: Slot[] = [];
	/**
	 * A task's failure counts against the update if it occurs within this time of its start. May increase after the last
	 * slot.
	 */
	private monitorMs: number;
	private dirtySlots = 0;
	private busyWorkers = 0;
	/** Maps each task created by this update to the time it started running, or undefined if it hasn't yet. */
	private readonly updatedTasks = new Map<string, number | undefined>();
	private readonly failedTasks = new Set<string>();
	private readonly deferredFailures: Task[] = [];
	/** Callbacks of the workers that are waiting for a task to run or end, by task ID. */
	private readonly waiting = new Map<string, (task: Task) => void>();
	private readonly timers = new Set<Timer>();
	private unwatch: (() => void) | undefined;
	/** True if workers should finish their current slots but not take new ones. */
	private stopped = false;
	private isMonitoring = false;
	private ended = false;

	constructor(
		private readonly context: LeaderContext,
		private readonly restarts: RestartSupervisor,
		readonly service: Service,
		private readonly onEnd: () => void
	) {
		this.config = updateConfigOf(service);
		this.monitorMs = monitorMs(this.config);
		this.cause = lastChangeOf(context.sim.trace, service.id, 'template');
	}

	/** Runs a store transaction with the service's template change as its trace cause. */
	private write(label: string, change: (tx: WriteTx) => string | void, done: () => void): void {
		const { store, sim } = this.context;
		sim.trace.because(this.cause, () => store.update(label, change, done));
	}

	run(slots: readonly Slot[]): void {
		const { updateStatus } = this.service;
		if (isPaused(updateStatus)) return this.end();
		this.queue.push(...slots.filter((slot) => slot.length > 1 || (slot[0] && this.isDirty(slot[0]))));
		this.dirtySlots = this.queue.length;
		if (this.dirtySlots === 0) {
			if (updateStatus?.state === 'UPDATING' || isRollingBack(updateStatus)) this.complete();
			return this.end();
		}
		if (!updateStatus) this.begin();
		this.unwatch = this.context.store.watch((changes) => this.onCommit(changes));
		const workers = this.config.parallelism === 0 ? this.dirtySlots : this.config.parallelism;
		for (let i = 0; i < workers && this.queue.length > 0; i++) this.work();
	}

	/** Stops the update immediately. Task starts that are already scheduled still happen. */
	cancel(): void {
		this.stopped = true;
		this.end();
	}

	private end(): void {
		if (this.ended) return;
		this.ended = true;
		this.unwatch?.();
		const { sim, where } = this.context;
		if (this.timers.size > 0) sim.trace.emit({ type: 'life', what: 'update over', where, serviceId: this.service.id });
		for (const timer of this.timers) timer.cancel();
		this.timers.clear();
		this.waiting.clear();
		this.onEnd();
	}

	private after(ms: number, run: () => void): void {
		const timer = this.context.scope.after(ms, () => {
			this.timers.delete(timer);
			run();
		});
		this.timers.add(timer);
	}

	/** Starts a timer and emits a trace event, so that diagrams can show a countdown. */
	private wait(what: 'delay' | 'monitor', ms: number, run: () => void): void {
		const { sim, where } = this.context;
		sim.trace.emit({ type: 'life', what, where, serviceId: this.service.id, ms });
		this.after(ms, run);
	}

	private onCommit(changes: readonly Change[]): void {
		for (const change of changes) {
			if (change.kind !== 'task' || change.op !== 'update' || change.object.serviceId !== this.service.id) continue;
			const task = change.object;
			if (isAfter(task.status.state, 'RUNNING')) this.onFailure(task);
			if (this.ended) return;
			if (isAtLeast(task.status.state, 'RUNNING')) this.waiting.get(task.id)?.(task);
		}
	}

	// ── workers ────────────────────────────────────────────────────────────────────────────────────────────────────

	private work(): void {
		const slot = this.stopped ? undefined : this.queue.shift();
		if (!slot) {
			if (this.busyWorkers > 0) return;
			if (this.stopped) this.end();
			else this.monitor();
			return;
		}
		this.busyWorkers++;
		const clean = slot.filter((task) => !this.isDirty(task));
		const existing =
			clean.find((task) => task.desiredState === 'RUNNING') ??
			clean.findLast((task) => isBefore(task.desiredState, 'RUNNING'));
		if (existing) this.useExistingTask(slot, existing);
		else this.replace(slot);
	}

	private workDone(): void {
		if (this.ended) return;
		const delayMs = milliseconds(this.config.delay ?? 0);
		const next = (): void => {
			this.busyWorkers--;
			this.work();
		};
		if (delayMs > 0) this.wait('delay', delayMs, next);
		else next();
	}

	/**
	 * Updates a slot that already has an up-to-date task: shuts down the other tasks, and starts `existing` if necessary.
	 */
	private useExistingTask(slot: Slot, existing: Task): void {
		const others = slot.filter((task) => task !== existing);
		const start = existing.desiredState !== 'RUNNING';
		if (others.length === 0 && !start) {
			// Defer taking the next slot until the current commit has finished.
			this.after(0, () => this.workDone());
			return;
		}
		let delay: DelayedStart | undefined;
		this.write(
			`update ${describeTasks([existing])}`,
			(tx) => {
				const removed = others.length > 0 ? this.removeOld(tx, others) : undefined;
				if (start) delay = this.restarts.delayStart(removed, existing.id, 0, true);
			},
			() => {
				if (this.ended) return;
				if (delay) delay.onDone(() => this.workDone());
				else this.workDone();
			}
		);
	}

	private replace(slot: Slot): void {
		const { sim, rng } = this.context;
		const first = slot[0]!;
		const startFirst = this.config.order === 'START_FIRST';
		let delay: DelayedStart | undefined;
		let updated: Task | undefined;
		this.write(
			'update',
			(tx) => {
				if (!tx.get('service', this.service.id)) return;
				const taskContext = { rng, timestamp: sim.timestamp(), cluster: defaultCluster(tx) };
				const nodeId = isGlobal(this.service) ? first.nodeId : undefined;
				const task: Task = { ...newTask(taskContext, this.service, first.slot, nodeId), desiredState: 'READY' };
				const removed = startFirst ? undefined : this.removeOld(tx, slot);
				tx.create('task', task);
				// Track the new task, so that its failure counts against the update.
				this.updatedTasks.set(task.id, undefined);
				delay = this.restarts.delayStart(removed, task.id, 0, !startFirst);
				updated = task;
				return `update ${describeTasks([task])}`;
			},
			() => {
				if (this.ended) return;
				// Skip the slot if the service was removed or another component already shut down the old task.
				if (!updated || !delay) return this.after(0, () => this.workDone());
				const { id } = updated;
				delay.onDone(() => this.awaitRunning(id, slot, startFirst));
			}
		);
	}

	/**
	 * Waits, without a timeout, for the new task to run or end. With start-first order, shuts down the old tasks once
	 * it's running.
	 */
	private awaitRunning(taskId: string, slot: Slot, startFirst: boolean): void {
		if (this.ended) return;
		const reached = (task: Task): void => {
			this.waiting.delete(taskId);
			this.updatedTasks.set(taskId, this.context.sim.now);
			this.after(0, () => {
				if (!startFirst || task.status.state !== 'RUNNING') return this.workDone();
				this.write(
					`update ${describeTasks([task])}`,
					(tx) => void this.removeOld(tx, slot),
					() => this.workDone()
				);
			});
		};
		const task = this.context.store.get('task', taskId);
		if (task && isAtLeast(task.status.state, 'RUNNING')) reached(task);
		else this.waiting.set(taskId, reached);
	}

	/**
	 * Shuts down a slot's old tasks, and returns the last of them, or undefined if none needed shutting down.
	 * @throws StoreError if another component has shut them all down in the meantime
	 */
	private removeOld(tx: WriteTx, slot: readonly Task[]): Task | undefined {
		let removed: Task | undefined;
		let taken = false;
		for (const original of slot) {
			if (isAfter(original.desiredState, 'RUNNING')) continue;
			const task = tx.get('task', original.id);
			if (!task || isAfter(task.desiredState, 'RUNNING')) {
				taken = true;
				continue;
			}
			tx.update('task', { ...task, desiredState: 'SHUTDOWN' });
			removed = original;
		}
		if (!removed && taken) throw new StoreError('not exist');
		return removed;
	}

	private isDirty(task: Task): boolean {
		return isTaskDirty(this.service, task, this.context.store.get('node', task.nodeId ?? ''));
	}

	// ── failures and completion ────────────────────────────────────────────────────────────────────────────────────────

	/**
	 * Counts a new task as failed if it ended, even successfully, before its monitoring period was over. Applies the
	 * failure action if there are too many failures.
	 *
	 * Like in SwarmKit, once the last slot has been taken, failures are deferred until all workers have finished.
	 */
	private onFailure(task: Task): void {
		if (this.stopped || this.config.failureAction === 'CONTINUE') return;
		if (this.queue.length === 0 && this.busyWorkers > 0) {
			this.deferredFailures.push(task);
			return;
		}
		if (this.failedTasks.has(task.id) || !this.updatedTasks.has(task.id)) return;
		const runningSince = this.updatedTasks.get(task.id);
		if (runningSince !== undefined && this.context.sim.now - runningSince > this.monitorMs) return;
		this.failedTasks.add(task.id);
		if (!tooManyFailures(this.failedTasks.size, this.dirtySlots, this.config)) return;
		const outcome = failureOutcome(this.config, isRollingBack(this.service.updateStatus), task.id);
		if (outcome.action === 'none') return;
		// If a rollback fails and its failure action is ROLLBACK, SwarmKit marks it as paused but still monitors and
		// completes it.
		const completes = outcome.action === 'pause' && this.config.failureAction === 'ROLLBACK';
		const { isMonitoring } = this;
		this.stopped = !completes || isMonitoring;
		this.queue.length = 0;
		const after = (service: Service): Service | undefined =>
			outcome.action === 'pause' ? paused(service, outcome.message) : rolledBack(service, outcome.message);
		// Defer the status change until the current commit has finished.
		this.after(0, () => {
			const { trace } = this.context.sim;
			trace.cause = lastChangeOf(trace, task.id);
			this.writeStatus(outcome.action === 'pause' ? 'update paused' : 'roll back', after);
			if (completes && isMonitoring) this.complete();
			if (this.stopped && this.busyWorkers === 0) this.end();
		});
	}

	private monitor(): void {
		if (this.ended) return;
		this.isMonitoring = true;
		this.monitorMs = finalMonitorMs(this.config);
		for (const task of this.deferredFailures.splice(0)) this.onFailure(task);
		if (this.stopped) return;
		this.wait('monitor', this.monitorMs, () => {
			this.complete();
			this.end();
		});
	}

	private begin(): void {
		this.writeStatus('updating', (service) => {
			const updateStatus = started(service.updateStatus, this.context.sim.timestamp());
			return updateStatus && { ...service, updateStatus };
		});
	}

	private complete(): void {
		this.writeStatus('updated', ({ updateStatus, ...service }) => {
			// A missing status means that the service was changed after this update began.
			if (!updateStatus) return undefined;
			return { ...service, updateStatus: completed(updateStatus, this.context.sim.timestamp()) };
		});
	}

	private writeStatus(label: string, change: (service: Service) => Service | undefined): void {
		this.context.store.update(label, (tx) => {
			const service = tx.get('service', this.service.id);
			const changed = service?.updateStatus || label === 'updating' ? service && change(service) : undefined;
			if (changed) tx.update('service', changed);
		});
	}
}
