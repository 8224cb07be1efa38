import { Deferred, self, type Process } from '../../sim/process.ts';
import { rethrowBug } from '../../sim/invariant.ts';

/** Runs a process with a timeout. If the timeout expires, kills the process and returns undefined. */
export function* withTimeout<Result>(timeoutMs: number, process: Process<Result>): Process<Result | undefined> {
	const done = new Deferred<Result>();
	function* run(): Process {
		try {
			done.resolve(yield* process);
		} catch (error) {
			rethrowBug(error);
			done.reject(error);
		}
		return 0;
	}
	const child = (yield* self()).scope.spawn(run(), { name: 'time limit' });
	try {
		return yield* done.wait(timeoutMs);
	} finally {
		child.kill('SIGKILL');
	}
}
