import { park, sleep, WaitQueue, type Proc, type Process } from '../../sim/process.ts';
import type { Scope } from '../../sim/scope.ts';
import type { Task, TaskStatus } from '../objects.ts';
import { isAtLeast, isBefore } from '../task-state.ts';
import type { LogSubscribeOptions } from '../swarm.ts';
import { TaskError, type Controller, type Executor, type LogReader } from './controller.ts';
import { resolve, step } from './task.ts';

/** Delay before retrying a step that failed with a temporary error. */
const RETRY_MS = 1000;

/**
 * Runs one task on this node, step by step, and reports each new status.
 *
 * Source: swarmkit agent/task.go. SwarmKit interrupts the current step whenever the task changes. We only interrupt it
 * when the task must stop, since the step would otherwise just be repeated.
 */
export class TaskRunner {
	private controller: Controller | undefined;
	private proc: Proc | undefined;
	private readonly changed = new WaitQueue();
	private isClosing = false;
	/** True while a step that can be interrupted is running. */
	private isInterruptible = false;

	constructor(
		/** The assigned task, with its locally observed status. */
		public task: Task,
		private readonly scope: Scope,
		private readonly executor: Executor,
		private readonly report: (task: Task) => void
	) {}

	start(): void {
		this.proc = this.scope.spawn(this.run(), { name: `task ${this.task.id}` });
	}

	/** Applies a task update from the manager. */
	update(task: Task): void {
		// Ignore stale updates: the desired state only moves forward.
		if (isBefore(task.desiredState, this.task.desiredState)) return;
		// Keep the local status, which is at least as recent as the manager's.
		this.task = { ...task, status: this.task.status };
		this.controller?.update(this.task);
		this.wake();
	}

	/** Stops the task and removes its container. Called when the task is no longer assigned to this node. */
	close(): void {
		this.isClosing = true;
		this.wake();
	}

	/** Returns a reader for the task's logs, or undefined if they aren't available. */
	*logs(options: LogSubscribeOptions): Process<LogReader | undefined> {
		// If the task was only just started, yield so that `run` can create its controller.
		if (!this.controller) yield* sleep(0);
		return yield* this.controller?.logs(options) ?? noReader();
	}

	private wake(): void {
		const mustEnd = this.isClosing || isAtLeast(this.task.desiredState, 'SHUTDOWN');
		if (mustEnd && this.isInterruptible) {
			this.isInterruptible = false;
			this.proc?.kill('SIGINT');
		}
		this.changed.notifyAll();
	}

	private readonly timestamp = (): string => this.scope.sim.timestamp();

	private *run(): Process {
		if (this.executor.load) yield* this.executor.load();
		const resolved = resolve(this.task, (task) => this.executor.controller(task), this.timestamp);
		this.controller = resolved.controller;
		if (resolved.status !== this.task.status) this.setStatus(resolved.status);
		if (!this.controller) return 0;
		while (!this.isClosing) {
			const before = this.task;
			this.isInterruptible = !isAtLeast(before.desiredState, 'SHUTDOWN');
			const { outcome, status } = yield* step(before, this.controller, this.timestamp);
			this.isInterruptible = false;
			if (status !== before.status) this.setStatus(status);
			if (this.isClosing || outcome === 'next' || this.task.desiredState !== before.desiredState) continue;
			yield* park(this.changed, outcome === 'retry' ? RETRY_MS : undefined);
		}
		yield* this.cleanUp(this.controller);
		return 0;
	}

	private *cleanUp(controller: Controller): Process<void> {
		try {
			if (isBefore(this.task.status.state, 'COMPLETE')) yield* controller.shutdown();
		} catch (error) {
			// Like SwarmKit, ignore shutdown errors. The container is forcibly removed below.
			if (!(error instanceof TaskError)) throw error;
		}
		try {
			yield* controller.remove();
		} catch (error) {
			if (!(error instanceof TaskError)) throw error;
		}
	}

	private setStatus(status: TaskStatus): void {
		this.task = { ...this.task, status };
		if (status.state === 'FAILED' || status.state === 'REJECTED')
			this.scope.sim.trace.logDaemonEvent({ what: 'task failed', task: this.task, why: status.err ?? '' });
		this.report(this.task);
	}
}

function* noReader(): Process<undefined> {
	return undefined;
}
