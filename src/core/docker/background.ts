import { Deferred, self, Signal, type Proc, type Process } from '../sim/process.ts';
import { rethrowBug } from '../sim/invariant.ts';

/** Work that runs concurrently with a command, such as waiting for a container to exit or copying stdin. */
export interface BackgroundTask<T> {
	/** Waits for the task to finish. Returns its result, or rethrows its error. */
	result(): Process<T>;
	stop(): void;
}

/** Runs `work` as a separate process in the caller's scope. */
export function* inBackground<T>(name: string, work: Process<T>): Process<BackgroundTask<T>> {
	const parent = yield* self();
	const outcome = new Deferred<T>();
	const body = function* (): Process<number> {
		try {
			outcome.resolve(yield* work);
		} catch (error) {
			if (error instanceof Signal) throw error;
			rethrowBug(error);
			outcome.reject(error);
		}
		return 0;
	};
	const proc: Proc = parent.scope.spawn(body(), { name });
	return {
		result: () => outcome.wait(),
		stop: () => proc.kill('SIGKILL')
	};
}
