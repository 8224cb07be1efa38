import { FileError } from '../fs/files.ts';
import { LimitError, asLimitError, LIMITS } from './limits.ts';
import { runningProc, Signal, spend, work, type Process } from '../process.ts';

/**
 * Runs a user program. If it exceeds a limit or throws an unhandled FileError, prints the error and ends the program.
 */
export function* withinLimits(program: Process<number>, printError: (text: string) => Process<void>): Process<number> {
	try {
		return yield* program;
	} catch (error) {
		const limit = asLimitError(error);
		const line = limit?.message ?? fileErrorMessage(error);
		if (line === undefined) throw error;
		try {
			// Let an already killed process exit here without a message, because the reason has been reported.
			yield* work(0);
			yield* printError(`${line}\n`);
		} catch (again) {
			// Ignore file errors, because stderr may be redirected to a full disk.
			if (!(again instanceof FileError)) throw again;
		}
		if (limit?.kills) throw new Signal('SIGKILL');
		return limit?.exitCode ?? 1;
	}
}

/** Returns a generic message for an unhandled FileError, or undefined for other errors. */
export function fileErrorMessage(error: unknown): string | undefined {
	return error instanceof FileError ? `swarmlab: this program can't go on: ${error.message}` : undefined;
}

/** The cost of starting a process, in budget steps. */
const FORK_STEPS = 80;

/**
 * Checks the process limit before a process is started. If it is reached, all processes of the command line are killed,
 * to stop fork bombs. @throws LimitError
 */
export function checkProcessLimit(): void {
	spend(FORK_STEPS);
	const running = runningProc();
	const processes = running?.budget?.processes;
	if (!processes || processes.size < LIMITS.processes) return;
	for (const proc of [...processes]) if (proc !== running) proc.kill('SIGKILL');
	throw new LimitError('processes');
}

/** Limits the steps of a synchronous computation that can't be throttled, such as rendering a template. */
export class StepCounter {
	private taken = 0;

	/** Charges steps. @throws LimitError if the total exceeds `LIMITS.steps` */
	take(steps = 1): void {
		spend(steps);
		this.taken += steps;
		if (this.taken > LIMITS.steps) throw new LimitError('steps');
	}
}
