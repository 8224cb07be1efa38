import { rewriteError } from '../era/rows.ts';
import { sleep, spend, type Process } from '../sim/process.ts';
import type { Sys } from '../sim/sys.ts';
import type { DockerOptions } from './connection.ts';
import { CliError } from './errors.ts';
import { MESSAGES } from './messages.ts';
import { COMMAND_LATENCY_MS } from './latency.ts';
import { ForcedExit } from './interrupts.ts';

/** The budget cost of one docker command, including the engine's work (see sim/limits/budget.ts). */
const STEPS_PER_COMMAND = 400;

/** Runs a client with simulated latency. Errors are printed in the wording of the client's Docker version. */
export function* runWithLatency(
	client: (options: DockerOptions, sys: Sys) => Process<number>,
	options: DockerOptions,
	sys: Sys
): Process<number> {
	spend(STEPS_PER_COMMAND);
	const takesTime = sys.machine.sim.now >= (options.takesTimeFrom ?? Infinity);
	if (takesTime) yield* sleep(COMMAND_LATENCY_MS.start);
	const code = yield* printingErrors(client, options, sys);
	if (takesTime) yield* sleep(COMMAND_LATENCY_MS.end);
	return code;
}

function* printingErrors(
	client: (options: DockerOptions, sys: Sys) => Process<number>,
	options: DockerOptions,
	sys: Sys
): Process<number> {
	try {
		return yield* client(options, sys);
	} catch (error) {
		if (error instanceof ForcedExit) {
			yield* sys.stderr.write(error.message);
			return 1;
		}
		if (!(error instanceof CliError)) throw error;
		yield* sys.stderr.write(rewriteError(options.era.id, error.message, MESSAGES) + '\n');
		return error.exitCode;
	}
}
