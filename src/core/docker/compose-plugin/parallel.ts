import { LimitError, LIMITS } from '../../sim/limits/limits.ts';
import { Deferred, park, WaitQueue, type Process } from '../../sim/process.ts';
import { inBackground, type Background } from '../background.ts';
import { dependenciesOf, dependentsOf, type Project } from './project/project.ts';

/** Things that a command does at the same time. Whoever makes one has to `stop` it in the end. */
export class Jobs {
	private readonly running = new Set<Background<void>>();
	private readonly changed = new WaitQueue();
	private failure: { error: unknown } | undefined;
	private isFinished = false;

	/** @returns what stops it */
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

	/** Until all have ended. @throws what the first one throws */
	*wait(): Process<void> {
		while (this.running.size > 0 && !this.failure && !this.isFinished) yield* park(this.changed, undefined, true);
		if (this.failure) throw this.failure.error;
	}

	/** Lets `wait` return, although some are still running. */
	finish(): void {
		this.isFinished = true;
		this.changed.notifyAll();
	}

	stop(): void {
		for (const job of this.running) job.stop();
	}
}

/** The first failure ends them all. */
export function* inParallel<T>(items: Iterable<T>, act: (item: T) => Process<void>): Process<void> {
	const jobs = new Jobs();
	try {
		for (const item of items) yield* jobs.add(act(item));
		yield* jobs.wait();
	} finally {
		jobs.stop();
	}
}

/** Does something for each service as soon as it's done for its dependencies, or for its dependents. */
export function* inOrder(
	project: Project,
	first: 'dependencies' | 'dependents',
	act: (service: string) => Process<void>
): Process<void> {
	const before = first === 'dependencies' ? dependenciesOf : dependentsOf;
	const done = new Map([...project.services.keys()].map((name) => [name, new Deferred<void>()]));
	yield* inParallel(done, function* ([name, own]) {
		for (const [other] of before(project, name)) yield* done.get(other)!.wait();
		yield* act(name);
		own.resolve();
	});
}
