import type { Scope } from '../../sim/scope.ts';
import type { SwarmDisk } from '../disk.ts';
import type { Task } from '../objects.ts';
import type { Executor } from './controller.ts';
import { TaskRunner } from './task-runner.ts';

/**
 * Manages this node's tasks and saves them to disk. Tasks keep running without a dispatcher, and are restored after a
 * daemon restart.
 *
 * Source: swarmkit agent/worker.go, storage.go.
 */
export class Worker {
	private readonly runners = new Map<string, TaskRunner>();
	private readonly listeners = new Set<(runner: TaskRunner) => void>();

	constructor(
		private readonly scope: Scope,
		private readonly disk: SwarmDisk,
		private readonly executor: Executor,
		private readonly report: (task: Task) => void
	) {}

	/** Restores the tasks saved on disk. */
	start(): void {
		for (const task of Object.values(this.disk.tasks)) this.startTask(task);
	}

	/**
	 * Applies an assignment from the dispatcher.
	 * @param causes for each task, the trace event that caused its assignment
	 */
	assign(tasks: readonly Task[], removed: readonly string[], complete: boolean, causes: readonly number[] = []): void {
		const { trace } = this.scope.sim;
		const wanted = new Set(tasks.map((task) => task.id));
		if (complete) {
			for (const id of [...this.runners.keys()]) if (!wanted.has(id)) this.remove(id);
		}
		for (const id of removed) this.remove(id);
		tasks.forEach((task, i) => trace.because(causes[i] || trace.cause, () => this.assignTask(task)));
		if (complete) this.executor.removeStale(new Set(this.runners.keys()));
	}

	private assignTask(task: Task): void {
		const runner = this.runners.get(task.id);
		if (runner) {
			runner.update(task);
			this.save(runner.task);
			return;
		}
		// Prefer the status saved on disk, because the manager's copy may be stale.
		const known = this.disk.tasks[task.id];
		const taken = known ? { ...task, status: known.status } : task;
		this.save(taken);
		this.startTask(taken);
	}

	running(): TaskRunner[] {
		return [...this.runners.values()];
	}

	/** Registers a listener for newly started tasks. Returns a function that unregisters it. */
	onTask(listener: (runner: TaskRunner) => void): () => void {
		this.listeners.add(listener);
		return () => this.listeners.delete(listener);
	}

	/** Returns all tasks with their current local status. */
	tasks(): Task[] {
		return [...this.runners.values()].map((runner) => runner.task);
	}

	private remove(id: string): void {
		this.runners.get(id)?.close();
		this.runners.delete(id);
		delete this.disk.tasks[id];
	}

	private startTask(task: Task): void {
		const runner = new TaskRunner(task, this.scope, this.executor, (changed) => {
			// Ignore status changes of tasks that are no longer assigned.
			if (this.runners.get(task.id) !== runner) return;
			this.save(changed);
			this.report(changed);
		});
		this.runners.set(task.id, runner);
		runner.start();
		for (const listener of [...this.listeners]) listener(runner);
	}

	private save(task: Task): void {
		this.disk.tasks[task.id] = task;
	}
}
