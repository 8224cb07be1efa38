import type { Process } from '../sim/process.ts';
import type { Program, Sys } from '../sim/sys.ts';
import { PacedWriter } from '../shell/process/descriptors.ts';

/**
 * A placeholder for a command that the real system has but we don't simulate. It says so, because "command not found"
 * would be misleading.
 */
export class MissingProgram implements Program {
	constructor(readonly name: string) {}

	*run(sys: Sys): Process<number> {
		if (!isStderrVisible(sys))
			sys.machine.sim.notes.show(`Swarmlab doesn't have ${this.name}, so whatever runs it gets exit code 127.`);
		yield* sys.stderr.write(`${this.name}: swarmlab does not simulate this command\n`);
		return 127;
	}
}

/** Returns true if the learner will see the program's stderr. In a container, stderr may only go to a log. */
function isStderrVisible(sys: Sys): boolean {
	if (sys.machine.processes) return false;
	const writer = sys.descriptor?.(2)?.writer;
	return sys.terminal(2) !== undefined || (writer instanceof PacedWriter && writer.behind !== undefined);
}
