import type { ServiceSummary, TaskSummary } from '../../trace-events.ts';
import type { ClusterView } from '../../view/cluster.ts';
import type { ContainerView } from '../../view/reducers/machines.ts';
import { isRunning, runningTasks } from '../../view/running.ts';
import type { Recording } from '../../world/recording.ts';
import { World, type RunResult } from '../../world/world.ts';

/** A computation that yields every few milliseconds, so that the caller can do other work or cancel it. */
export type Steps<T> = Generator<void, T, void>;

/** Interval, in virtual ms, at which the drill polls the swarm. */
export const TICK_MS = 500;
const COMMAND_MS = 120_000;

/** A disposable copy of the swarm to run tests on. Every action is recorded, so that the test can be replayed. */
export class SwarmCopy {
	readonly view: ClusterView;
	/** Name of the machine on which commands run by default. */
	manager = '';

	private constructor(
		readonly world: World,
		private readonly stack: string
	) {
		this.view = world.view;
	}

	/** Creates a swarm by replaying `recording` to its end. */
	static *fromRecording(recording: Recording, stack: string): Steps<SwarmCopy> {
		const copy = new SwarmCopy(new World(recording), stack);
		yield* copy.wait(recording.end - copy.now);
		const { view } = copy;
		copy.manager = view.managers().find((name) => view.rafts.get(name)?.role !== 'stopped') ?? '';
		return copy;
	}

	get now(): number {
		return this.world.sim.now;
	}

	*wait(ms: number): Steps<void> {
		const end = this.now + Math.max(0, ms);
		do {
			this.world.sim.runUntil(Math.min(end, this.now + TICK_MS));
			yield;
		} while (this.now < end);
	}

	/** Waits until `isDone` returns true. Returns false if `limitMs` passes first. */
	*until(isDone: () => boolean, limitMs: number): Steps<boolean> {
		const end = this.now + limitMs;
		while (!isDone()) {
			if (this.now >= end) return false;
			yield* this.wait(TICK_MS);
		}
		return true;
	}

	*run(line: string, machine = this.manager): Steps<RunResult> {
		const end = this.now + COMMAND_MS;
		let result: RunResult | undefined;
		this.world.run(machine, line, (ended) => (result = ended));
		while (!result && this.now < end) yield* this.wait(50);
		return result ?? { code: 1, stdout: '', stderr: `still running after ${COMMAND_MS / 1000} seconds: ${line}` };
	}

	/** Returns the service's full name, with the stack prefix. */
	nameOf(service: string): string {
		return `${this.stack}_${service}`;
	}

	service(service: string): ServiceSummary | undefined {
		const wanted = this.nameOf(service);
		return [...(this.view.bestStore()?.services.values() ?? [])].find(({ name }) => name === wanted);
	}

	/** Returns the service's tasks, oldest first. */
	tasks(service: string): TaskSummary[] {
		const id = this.service(service)?.id;
		const all = [...(this.view.bestStore()?.tasks.values() ?? [])];
		return all.filter(({ serviceId }) => serviceId === id).sort((a, b) => a.createdAt - b.createdAt);
	}

	/** Returns the tasks that Swarm lists as running and whose containers really are running. */
	running(service: string): TaskSummary[] {
		const containers = runningTasks(this.view);
		return this.tasks(service).filter((task) => isRunning(task, containers));
	}

	nodeOf({ nodeId }: TaskSummary): string {
		return this.view.machineOfNode(nodeId);
	}

	/**
	 * Returns true if the task failed its health check. Also checks the container, because Swarm records no error if the
	 * program exits with 0 when it's stopped.
	 */
	isUnhealthy(task: TaskSummary): boolean {
		return task.err.includes('unhealthy') || this.containerOf(task)?.health === 'unhealthy';
	}

	containerOf(task: TaskSummary): ContainerView | undefined {
		const containers = this.view.machines.get(this.nodeOf(task))?.containers.values() ?? [];
		return [...containers].find(({ taskId }) => taskId === task.id);
	}
}
