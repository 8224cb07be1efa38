import { LimitError, LIMITS } from '../../sim/limits/limits.ts';
import { Deferred, park, WaitQueue, type Process } from '../../sim/process.ts';
import { inBackground, type BackgroundTask } from '../background.ts';
import { dependenciesOf, dependentsOf, type Project } from './project/project.ts';
import { rethrowBug } from '../../sim/invariant.ts';

/** A group of concurrent jobs. The owner must call `stop` when it's done with the group. */
export class Jobs {
	private readonly running = new Set<BackgroundTask<void>>();
	private readonly changed = new WaitQueue();
	private failure: { error: unknown } | undefined;
	private isFinished = false;

	/** Starts a job, and returns a function that cancels it. */
	*add(work: Process<void>): Process<() => void> {
		if (this.running.size >= LIMITS.processes) throw new LimitError('processes');
		const jobs = this;
		const end = (): void => {
			this.running.delete(job);
			this.changed.notifyAll();
		};
		const watched = function* (): Process<void> {
			try {
				yield* work;
			} catch (error) {
				rethrowBug(error);
				jobs.failure ??= { error };
			}
			end();
		};
		const job = yield* inBackground('docker compose', watched());
		this.running.add(job);
		return () => {
			job.stop();
			end();
		};
	}

	/** Waits for all jobs to finish. Throws as soon as any job fails. */
	*wait(): Process<void> {
		while (this.running.size > 0 && !this.failure && !this.isFinished) yield* park(this.changed, undefined, true);
		if (this.failure) throw this.failure.error;
	}

	/** Makes `wait` return even if jobs are still running. */
	finish(): void {
		this.isFinished = true;
		this.changed.notifyAll();
	}

	stop(): void {
		for (const job of this.running) job.stop();
	}
}

/** Runs the callback for all items concurrently. The first error cancels the remaining calls. */
export function* inParallel<T>(items: Iterable<T>, action: (item: T) => Process<void>): Process<void> {
	const jobs = new Jobs();
	try {
		for (const item of items) yield* jobs.add(action(item));
		yield* jobs.wait();
	} finally {
		jobs.stop();
	}
}

/**
 * Runs the callback for every service, in parallel where possible. `first` selects whether each service waits for its
 * dependencies or its dependents.
 */
export function* inDependencyOrder(
	project: Project,
	first: 'dependencies' | 'dependents',
	action: (service: string) => Process<void>
): Process<void> {
	const before = first === 'dependencies' ? dependenciesOf : dependentsOf;
	const done = new Map([...project.services.keys()].map((name) => [name, new Deferred<void>()]));
	yield* inParallel(done, function* ([name, own]) {
		for (const [other] of before(project, name)) yield* done.get(other)!.wait();
		yield* action(name);
		own.resolve();
	});
}
