import { FileError } from './files.ts';
import { LimitError, limitIn, LIMITS } from './limits.ts';
import { runningProc, Signal, spend, work, type Process } from './process.ts';

/** Runs somebody's program. If it reaches a limit, or a file error that it doesn't expect, it says so and ends. */
export function* withinLimits(program: Process<number>, tell: (text: string) => Process<void>): Process<number> {
	try {
		return yield* program;
	} catch (error) {
		const limit = limitIn(error);
		const line = limit?.message ?? fileErrorLine(error);
		if (line === undefined) throw error;
		try {
			// A process that has been killed in the meantime ends here, and whoever killed it has said why.
			yield* work(0);
			yield* tell(`${line}\n`);
		} catch (again) {
			// Its messages go to a full disk.
			if (!(again instanceof FileError)) throw again;
		}
		if (limit?.kills) throw new Signal('SIGKILL');
		return limit?.exitCode ?? 1;
	}
}

/** We don't know what the real program would say, so Swarmlab says it. */
export function fileErrorLine(error: unknown): string | undefined {
	return error instanceof FileError ? `swarmlab: this program can't go on: ${error.message}` : undefined;
}

/** What it costs to start a process. */
const STEPS_OF_FORK = 80;

/** Call it before starting a process. One too many ends all the others, too, or a fork bomb would go on. @throws LimitError */
export function needProcess(): void {
	spend(STEPS_OF_FORK);
	const running = runningProc();
	const processes = running?.budget?.processes;
	if (!processes || processes.size < LIMITS.processes) return;
	for (const proc of [...processes]) if (proc !== running) proc.kill('SIGKILL');
	throw new LimitError('processes');
}

/** Counts the steps of a computation that can't wait in between, such as a template. */
export class StepCounter {
	private taken = 0;

	/** @throws LimitError */
	take(steps = 1): void {
		spend(steps);
		this.taken += steps;
		if (this.taken > LIMITS.steps) throw new LimitError('steps');
	}
}
